// Puts together the text of all that loads a real file.
import { guestFiles } from './files.ts';
import { guestLabels } from './labels.ts';
import type { BranchSettings, GuestNotes, ModulePlan, StandInSettings } from './parts.ts';
import { guestShapes } from './shapes.ts';
import { guestStandIns } from './stand-ins.ts';
import { guestWatch } from './watch.ts';

export const noNotes: GuestNotes = {
  values: {},
  standIns: [],
  branches: {},
  guards: {},
  called: {},
  errors: [],
  wrapper: null,
  duration: null,
  thrownAt: null,
};

/** The `loading` of `guestOf`. Each exchange returns the notes so far, and begins new ones. */
export function loadingText(plans: readonly ModulePlan[], names: Omit<StandInSettings, keyof BranchSettings>): string {
  return `(host, files) => {
    'use strict';
    const settings = ${JSON.stringify(names)};
    const noNotes = () => (${JSON.stringify(noNotes)});
    const notes = noNotes();
    const state = (${guestLabels})({ host }, settings);
    const { watch, ask } = (${guestWatch})({ host, notes }, state, settings, (a, b) => a == b);
    const wrap = (scope) => settings.wrap(scope);
    function loaderOf(given) {
      const parts = { ...given, host, notes };
      const standIns = (${guestStandIns})(parts, state, settings);
      const shapeOf = (${guestShapes})(state);
      return (${guestFiles})({ ...parts, files, standIns, watch, shapeOf, wrap }, ${JSON.stringify(plans)});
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
