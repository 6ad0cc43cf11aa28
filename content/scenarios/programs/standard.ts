// Makes a demo from settings, in the same way as the matrix and the knobs make an experiment. So “the same with
// fencing” takes one setting and no copy. A story adds the demo's title, its code and its outcomes.
import { type FailureId, failures } from '#content/failures.ts';
import {
  backends,
  type Choices,
  type CodeText,
  experiment,
  type NodeId,
  type ProgramOutline,
  type Scenario,
  standardOutline,
  USUAL,
  withSettings,
} from '#lib/lock/index.ts';

type Op = ProgramOutline['steps'][number]['op'];

export type ScenarioHeader = Pick<Scenario, 'id' | 'title' | 'lesson' | 'point' | 'expect'> &
  Required<Pick<Scenario, 'states' | 'script'>> &
  Partial<Pick<Scenario, 'outcomes' | 'words' | 'groups' | 'linePace'>> & {
    /** The name of the program in this demo, and the code of each step. */
    readonly does?: string;
    readonly says?: { readonly [op in Op]?: CodeText };
    /** Clients with another program than in the standard experiment. */
    readonly outline?: ProgramOutline;
    /** By default A and B. */
    readonly names?: readonly NodeId[];
  };

/** Small enough to try every whole millisecond. All messages take the same time. */
export const plain: Choices = { ...USUAL, network: [1, 1], timing: 'every-ms', maxStates: 300_000 };

export function standard(
  choices: Choices,
  { does, says = {}, outline: own, names, ...story }: ScenarioHeader,
): Scenario {
  const [property = 'no-lost-update'] = Object.keys(story.expect);
  const backend = backends[choices.lock];
  if (!backend) throw new Error(`${story.id}: there is no lock '${choices.lock}'`);
  const { steps, name, ...rest } = own ?? standardOutline(choices, backend, property);
  const outline: ProgramOutline = {
    ...rest,
    name: does ?? name,
    steps: steps.map(({ op, text }) => ({ op, text: says[op] ?? text })),
  };
  const made = experiment(choices, property, { outline, ...(names ? { names } : {}) });
  if (made.kind === 'refused') throw new Error(`${story.id} is no experiment: ${made.why}`);
  const { within: _, ...scenario } = made.scenario;
  // The limits for waiting and searching are known only for the standard steps, unless the demo states how long a
  // client may wait.
  const limited = choices.within === null ? scenario : made.scenario;
  const known = own ? { ...limited, bounds: { states: choices.maxStates, timing: choices.timing } } : made.scenario;
  return withSettings({ ...known, ...story }, choices, outline);
}

/** One of the eighteen failures of content/failures.ts. */
export function failing(id: FailureId, story: ScenarioHeader): Scenario {
  const failure = failures.find((known) => known.id === id);
  if (!failure) throw new Error(`${story.id}: there is no failure ${id}`);
  return standard(failure.choices, story);
}
