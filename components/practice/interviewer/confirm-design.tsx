// The design screen in an interview. It shows what was understood, the learner completes the rest, and then the
// interviewer tries cases on it.
import { type ReactNode, useState } from 'react';
import { DesignScreen } from '#components/design/design-screen.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Heading, MainButton } from '#components/ui/screen.tsx';
import { targetOf } from '#content/attacks.ts';
import type { DesignChoice } from '#lib/practice/design/choices.ts';
import { diagramOfDesign } from '#lib/practice/design/diagram.ts';
import { sentenceOfDesign } from '#lib/practice/design/sentence.ts';
import { designSoFar } from '#lib/practice/interview/designs.ts';
import { type Detail, detailsOf, waysToChoose } from '#lib/practice/interview/details.ts';
import { type Interview, subjectOf } from '#lib/practice/interview/interview.ts';
import type { Press } from '#lib/practice/interview/moves.ts';
import { currentProbe } from '#lib/practice/interview/probes.ts';
import { inWords } from '#lib/practice/interview/wording.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import { NeedsScript } from './needs-script.tsx';
import { ProbeBar } from './probe-bar.tsx';

type Props = { questionId: string; rubric: Rubric; interview: Interview; press: (press: Press) => void };
type WayPress = Extract<Press, { kind: 'way' }>;

function showChoice(name: string): void {
  const option = document.querySelector<HTMLElement>(`input[name="${name}"]`);
  option?.focus({ preventScroll: true });
  option?.closest('fieldset')?.scrollIntoView({ block: 'center' });
}

/** The first probe makes the thumb's bar taller, so it could cover the option that was just picked. */
function showPicked(name: string): void {
  document.querySelector(`input[name="${name}"]:checked`)?.scrollIntoView({ block: 'nearest' });
}

export function ConfirmDesign({ questionId, rubric, interview, press }: Props): ReactNode {
  const [changing, setChanging] = useState<readonly string[]>([]);
  const target = targetOf(questionId);
  const design = designSoFar(subjectOf(rubric, target), interview);
  const details = detailsOf(rubric, interview);
  const open = details.filter(({ way }) => !way);
  const probe = currentProbe(rubric, interview);
  const answered = interview.answer.probes;
  const isChoice = ({ point, isAsked }: Detail): boolean => !answered && (isAsked || changing.includes(point.id));
  const choiceOf = ({ point, way, isAsked, quote }: Detail): DesignChoice<WayPress> => ({
    name: point.id,
    question: point.detail,
    value: way?.id ?? '',
    isList: true,
    quote: isAsked ? quote : undefined,
    options: waysToChoose(rubric, interview, point).map(({ id, says }) => ({
      value: id,
      label: says,
      isCommon: true,
      leadsTo: { kind: 'way', id: point.id, way: id },
    })),
  });
  const change = (id: string): void => {
    setChanging([...changing, id]);
    requestAnimationFrame(() => showChoice(id));
  };
  const choose = (choice: WayPress): void => {
    press(choice);
    requestAnimationFrame(() => showPicked(choice.id));
  };
  const sentence = (
    <>
      <ul className="font-sans text-[0.9375rem]/snug">
        {details
          .filter((detail) => !isChoice(detail))
          .map((detail) => (
            <UnderstoodDetail key={detail.point.id} detail={detail} onChange={answered ? undefined : change} />
          ))}
      </ul>
      {design && <p className="border-t border-line pt-2">{sentenceOfDesign(design, target.store)}</p>}
    </>
  );
  const bar = probe ? (
    <ProbeBar probe={probe} answer={interview.answer} onReply={(given) => press({ kind: 'probe', given })} />
  ) : (
    // Without an open detail, the rubric has changed since this screen was reached.
    <MainButton onClick={() => (open[0] ? showChoice(open[0].point.id) : press({ kind: 'next' }))}>
      {open[0] ? `Complete ${inWords(open.length, 'detail')}` : 'Attack my design'}
    </MainButton>
  );
  return (
    <>
      <div className="mb-2 sm:mb-6">
        <Heading isLong>Your design, as I understood it</Heading>
      </div>
      <DesignScreen
        diagram={design && diagramOfDesign(design, target)}
        choices={details.filter(isChoice).map(choiceOf)}
        onChoose={choose}
        sentence={sentence}
        onward={bar}
      />
      <NeedsScript questionId={questionId} />
    </>
  );
}

type DetailProps = { detail: Detail; onChange: ((pointId: string) => void) | undefined };

function UnderstoodDetail({ detail: { point, way, isAssumed }, onChange }: DetailProps): ReactNode {
  return (
    <li className="flex items-center gap-2 border-t border-line py-1.5">
      <p className="min-w-0 grow">
        <span className="block text-sm text-muted">{point.detail}</span>{' '}
        {isAssumed && <span className="text-muted">I assume: </span>}
        <InlineCode text={way?.says ?? ''} />
      </p>
      {onChange && (
        <button
          type="button"
          aria-label={`Change: ${point.detail}`}
          onClick={() => onChange(point.id)}
          className="min-h-11 shrink-0 px-1 text-sm text-accent underline underline-offset-4"
        >
          Change
        </button>
      )}
    </li>
  );
}
