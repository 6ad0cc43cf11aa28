'use client';
// “Fix it” on the design screen: change the design until the attack finds no break. The cost comes from the quiet run
// and shows at once; whether the promises hold needs the search.
import { type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { withSearchWorker } from '#components/demo/player/search-client.ts';
import { DesignScreen } from '#components/design/design-screen.tsx';
import { useAttack } from '#components/design/use-attack.ts';
import { moreClass } from '#components/story/story-figure.tsx';
import { MissButton } from '#components/sync/miss-button.tsx';
import { save } from '#lib/browser/save.ts';
import { experimentLink } from '#lib/demo/choices-url.ts';
import type { PuzzlePlace } from '#lib/puzzles/listed.ts';
import { choicesWith, type RepairPuzzle } from '#lib/puzzles/repair.ts';
import { choicesOfRepair, showRepair } from '#lib/puzzles/repair-design.ts';
import { type Cost, costOf, finishes } from '#lib/puzzles/repair-judgement.ts';
import { BadLinkNotice } from './bad-link-notice.tsx';
import { useBestResult } from './best-result.ts';
import { NextPuzzleButton } from './puzzle-frame.tsx';
import { RepairCost } from './repair-cost.tsx';
import { reportOfRepair } from './repair-report.ts';
import { useRepair } from './use-repair.ts';

type Props = {
  readonly puzzle: RepairPuzzle;
  readonly place: PuzzlePlace;
  /** The cost of the cheapest repair. */
  readonly best: Cost;
  readonly children: ReactNode;
};

const notYours = 'These settings came from a link, so this is not your win yet. Change a setting and test it again.';

export function RepairPlay({ puzzle, place, best, children }: Props): ReactNode {
  const { picks, fromLink, script, trouble, choose } = useRepair(puzzle);
  const attack = useAttack(picks.join(), async (signal) => {
    const judged = await withSearchWorker((ask) => ask('repair', puzzle, picks), signal);
    const report = reportOfRepair(puzzle, picks, judged, best.total);
    if (judged.kind !== 'holds') return report;
    if (fromLink) return { ...report, title: 'It holds', conclusion: `${report.conclusion} ${notYours}` };
    void save({ kind: 'repair', input: { level: puzzle.id, picks } });
    return report;
  });
  const own = useBestResult(puzzle.id);
  const [hasTried, setTried] = useState(false);
  if (attack.result && !hasTried) setTried(true);
  // Lets the choice respond before the run is computed.
  const calm = useDeferredValue(picks);
  const cost = useMemo(() => costOf(puzzle, calm), [puzzle, calm]);
  const shown = showRepair(puzzle, picks);
  const runHref = experimentLink(choicesWith(puzzle, picks), puzzle.promises[0] ?? finishes, script ?? null);
  return (
    <>
      <BadLinkNotice why={trouble ?? null} path={`/demos/fix/${puzzle.id}`} />
      <DesignScreen
        {...shown}
        choices={choicesOfRepair(puzzle, picks)}
        onChoose={choose}
        attack={attack}
        onward={<NextPuzzleButton place={place} />}
      >
        <RepairCost cost={cost} best={hasTried || own !== null ? best : null} own={own} />
        <div className="flex flex-wrap items-center gap-x-6">
          {!shown.obstacle && (
            <a href={runHref} className={moreClass}>
              {script ? 'Open the link’s run in the playground' : 'Open this design in the playground'}
            </a>
          )}
          {children}
          {attack.result?.verdict === 'broken' && <MissButton miss={{ kind: 'level', id: puzzle.id }} />}
        </div>
      </DesignScreen>
    </>
  );
}
