// The blank in hand: its sentence so far, the case that breaks the last pick, and the options that are left. Without
// script, each option asks for the page again with that pick.
import type { ReactNode } from 'react';
import type { TemplateChoices } from '#lib/practice/template/address.ts';
import type { AnswerTemplate, AskedBlank, Filling } from '#lib/practice/template/template.ts';
import { isBlank } from '#lib/practice/template/whole-answer.ts';
import { LessonLink } from '../interview/findings.tsx';
import { BreakingCase, Options } from '../options.tsx';
import { RightWords, Sentence } from '../whole-answer.tsx';
import { DesignRun } from './design-run.tsx';

type Props = {
  readonly template: AnswerTemplate;
  readonly filling: Filling;
  readonly open: AskedBlank;
  readonly choices: TemplateChoices;
  /** False as long as all choices came with a link or a draft. */
  readonly hasPicked: boolean;
  readonly onPick: (id: string) => void;
};

export function HiddenFields({ values }: { values: Readonly<Record<string, string>> }): ReactNode {
  return Object.entries(values).map(([name, value]) => <input key={name} type="hidden" name={name} value={value} />);
}

export function OpenBlank({
  template,
  filling: { answer, asked },
  open,
  choices,
  hasPicked,
  onPick,
}: Props): ReactNode {
  const { blank, options, misses } = open;
  const sentence = answer.paragraphs.flat().find((parts) => parts.includes(blank))!;
  const end = sentence.indexOf(blank) + 1;
  // The words before the next blank belong to that one.
  const parts = sentence.slice(end).some(isBlank) ? sentence.slice(0, end) : sentence;
  const miss = misses.at(-1);
  const point = template.points.find(({ id }) => id === miss?.point);
  const place = asked.indexOf(open);
  const praise = hasPicked ? 'That works. ' : '';
  const gap = (
    <span className="inline-block w-20 border-b-2 border-accent">
      <span className="sr-only">blank</span>
    </span>
  );
  const legend = (
    <>
      <span className="block text-sm font-normal text-muted">
        {miss ? 'Pick again' : place === 0 ? 'Pick a tool' : `${praise}Choice ${place + 1} of ${asked.length}`}
      </span>
      <span className="font-serif text-lg/snug">
        <Sentence parts={parts} show={(one) => (one === blank ? gap : <RightWords blank={one} />)} />
      </span>
    </>
  );
  return (
    <>
      {miss?.flaw && (
        <section aria-label="Your last pick" tabIndex={-1} className="mb-3 outline-none!">
          <BreakingCase says={miss.says} flaw={miss.flaw}>
            {point && <LessonLink {...point} />}
          </BreakingCase>
          {miss.design && (
            <DesignRun
              questionId={template.questionId}
              design={{ ...answer.design, ...miss.design }}
              verdict="broken"
            />
          )}
        </section>
      )}
      <form action={`/practice/${template.questionId}/build#step`}>
        <HiddenFields values={choices} />
        <Options legend={legend} options={options} name={blank.name} onPick={onPick} />
      </form>
      {place === 0 && (
        <p className="mt-2 text-sm text-muted">A tool that is not listed can be right too. Try it in your own words.</p>
      )}
    </>
  );
}
