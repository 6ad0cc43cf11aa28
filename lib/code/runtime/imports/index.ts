// Puts together the text of all that loads a real file.
import { sandboxFiles } from './files.ts';
import { sandboxLabels } from './labels.ts';
import type { BranchSettings, ModulePlan, SandboxNotes, StubSettings } from './parts.ts';
import { sandboxShapes } from './shapes.ts';
import { sandboxStubs } from './stubs.ts';
import { sandboxWatch } from './watch.ts';

export const noNotes: SandboxNotes = {
  values: {},
  stubs: [],
  random: [],
  branches: {},
  guards: {},
  called: {},
  errors: [],
  wrapper: null,
  duration: null,
  thrownAt: null,
};

/** The `loading` of `preludeOf`. Each exchange returns the notes so far, and begins new ones. */
export function loadingText(plans: readonly ModulePlan[], names: Omit<StubSettings, keyof BranchSettings>): string {
  return `(host, files) => {
    'use strict';
    const settings = ${JSON.stringify(names)};
    const noNotes = () => (${JSON.stringify(noNotes)});
    const notes = noNotes();
    const state = (${sandboxLabels})({ host }, settings);
    const { watch, ask } = (${sandboxWatch})({ host, notes }, state, settings, (a, b) => a == b);
    const wrap = (scope) => settings.wrap(scope);
    function loaderOf(given) {
      const parts = { ...given, host, notes };
      const stubs = (${sandboxStubs})(parts, state, settings);
      const shapeOf = (${sandboxShapes})(state);
      return (${sandboxFiles})({ ...parts, files, stubs, watch, shapeOf, wrap }, ${JSON.stringify(plans)});
    }
    function exchange(changes) {
      const old = { ...notes };
      Object.assign(settings, changes);
      Object.assign(notes, noNotes());
      return old;
    }
    return { host: { ...host, ask }, loaderOf, exchange };
  }`;
}

/** For `Sandbox.exchange`: later runs call `wrapper`, an expression that can use the variables of the main file. */
export const wrapperText = (wrapper: string, branches: BranchSettings): string => `({
  ...${JSON.stringify(branches)},
  wrap($scope) { const { module, require } = $scope.$file; with ($scope) { return ${wrapper}; } },
})`;
