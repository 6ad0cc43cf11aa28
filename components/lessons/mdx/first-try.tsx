'use client';
// A chapter's first try: the learner answers in a sentence and picks the closest of the usual answers, which the live
// demo then runs. Nothing judges the sentence.
import { type ReactNode, useId, useRef, useState } from 'react';
import type { LiveFigureProps } from '#components/demo/live/live-figure.tsx';
import { OtherDrafts } from '#components/sync/other-drafts.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { useTask } from '#components/ui/lesson-screen.ts';
import { keyOf } from '#components/ui/shortcut.ts';
import type { DraftOptions } from '#lib/browser/drafts/field.ts';
import { useDraft } from '#lib/browser/drafts/use-draft.ts';
import { saveFirstTry } from '#lib/browser/evening.ts';
import type { LiveSetting } from '#lib/demo/live/live-demo.ts';
import { maxFirstTry } from '#lib/plan/shown.ts';
import { ChapterDemo } from './chapter-demo.tsx';
import { OnScreens, type ScreenSpan } from './on-screens.tsx';

type TryWay = { readonly says: string; readonly holds: boolean; readonly setting: LiveSetting };

type Props = ScreenSpan & LiveFigureProps & { readonly slug: string; readonly ways: readonly TryWay[] };

const sentenceDraft: DraftOptions<{ readonly text: string }> = {
  parse: ({ text }) => (typeof text === 'string' && text ? { text } : null),
  textOf: ({ text }) => text,
};

export function FirstTry({ slug, ways, first, last, ...demo }: Props): ReactNode {
  // The draft outlasts Continue, so that Back shows the sentence on any device.
  const { value, change, others } = useDraft(`first-try.${slug}`, { text: '' }, sentenceDraft);
  const sentence = value.text;
  const [chosen, setChosen] = useState<readonly TryWay[]>([]);
  const figure = useRef<HTMLDivElement>(null);
  const second = String(Number(first) + 1);

  function choose(way: TryWay): void {
    if (chosen.length === 0) saveFirstTry(slug, sentence.trim() || way.says);
    // A copy, so that the same choice plays again.
    setChosen([...chosen, { ...way, setting: { ...way.setting } }]);
    figure.current?.focus({ preventScroll: true });
    // Otherwise the last answer would stand right above the verdict on another one.
    figure.current?.scrollIntoView({ block: 'start' });
  }

  return (
    <>
      <OnScreens first={first} last={first}>
        <Sentence text={sentence} type={(text) => change({ text })} save={() => saveFirstTry(slug, sentence)} />
        <OtherDrafts others={others} />
      </OnScreens>
      <OnScreens first={second} last={second}>
        <Ways ways={ways} seen={chosen.map(({ says }) => says)} choose={choose} />
      </OnScreens>
      <OnScreens first={last} last={last}>
        <ChapterDemo {...demo} ref={figure} tried={chosen.at(-1)?.setting ?? null} />
      </OnScreens>
    </>
  );
}

type SentenceProps = { readonly text: string; readonly type: (text: string) => void; readonly save: () => void };

function Sentence({ text, type, save }: SentenceProps): ReactNode {
  const screen = useTask({ words: 'Continue', press: goOn, leaves: true });
  function goOn(): void {
    save();
    screen?.goOn();
  }
  return (
    <label className="block print:hidden">
      <span className="mb-1.5 block font-sans text-base">
        <span className="font-[560]">Your answer, in one sentence.</span> <span className="text-muted">Optional.</span>
      </span>
      <textarea
        rows={3}
        maxLength={maxFirstTry}
        enterKeyHint="next"
        value={text}
        onChange={({ target }) => type(target.value)}
        onKeyDown={(event) => {
          if (!screen || keyOf(event.nativeEvent) !== 'Enter') return;
          event.preventDefault();
          goOn();
        }}
        className="field block resize-none px-3.5 py-3 font-serif text-lg/normal -outline-offset-1"
      />
    </label>
  );
}

type WaysProps = { readonly ways: readonly TryWay[]; readonly seen: readonly string[]; choose(way: TryWay): void };

function Ways({ ways, seen, choose }: WaysProps): ReactNode {
  const name = useId();
  const group = useRef<HTMLDivElement>(null);
  const [isPrompting, setPrompting] = useState(false);
  const prompt = (): void => {
    setPrompting(true);
    group.current?.querySelector('button')?.focus();
  };
  const screen = useTask(
    seen.length > 0 ? null : { words: 'Continue', press: prompt, skip: { words: 'Skip the question' } },
  );
  return (
    <div ref={group} role="group" aria-labelledby={name}>
      <p id={name} className="font-sans text-[1.0625rem] font-[560]">
        Which is closest to your answer?
      </p>
      <p role="status" className="mb-2 font-sans text-[0.9375rem] text-muted print:hidden">
        {isPrompting && seen.length === 0 ? (
          <span className="border-l-2 border-ink pl-2.5 font-medium text-ink">Choose an answer first.</span>
        ) : (
          'Choose one, and the demo runs it.'
        )}
      </p>
      {ways.map((way) => (
        <button
          key={way.says}
          type="button"
          onClick={() => {
            choose(way);
            screen?.goOn();
          }}
          className="flex min-h-14 w-full items-center gap-3 border-t border-line py-2 text-left font-sans text-base/normal last:border-b hover:bg-raised print:flex!"
        >
          <span aria-hidden="true" className="text-xl text-accent">
            ›
          </span>
          <span>
            <InlineCode text={way.says} />
          </span>{' '}
          <span
            className={`ml-auto text-[0.9375rem] text-muted noscript:inline print:inline ${seen.includes(way.says) ? '' : 'hidden'}`}
          >
            {way.holds ? 'holds' : 'breaks'}
          </span>
        </button>
      ))}
    </div>
  );
}
