// The template for one question, filled from the address.
import { randomUUID } from 'node:crypto';
import type { ReactNode } from 'react';
import { HelpLinks } from '#components/practice/help-links.tsx';
import { Editor } from '#components/practice/template/editor.tsx';
import { targetOf } from '#content/attacks.ts';
import { type CourseQuestion, publicPart } from '#lib/node/course/practice/questions.ts';
import { grade } from '#lib/node/server/practice/grading.ts';
import { isEmpty, parseBlanks } from '#lib/practice/template/blanks-url.ts';
import type { Query } from '#lib/query.ts';
import { postAttempt, saveAttempt } from '../actions.ts';

export async function TemplatePage({
  question,
  query,
}: {
  question: CourseQuestion;
  query: Query;
}): Promise<ReactNode> {
  const given = parseBlanks(query);
  const { actor, store, writes } = targetOf(question.id);
  return (
    <article className="page page-wide max-sm:pt-3">
      <h1 className="font-serif text-2xl/tight font-[620] sm:text-[2.375rem]">{question.title}</h1>
      {/* On a phone the question is cut to two lines until it is pressed, so that the design fits the screen. */}
      <details className="group mt-1 mb-2 max-w-[60rem] sm:mt-2 sm:mb-6">
        <summary className="flex list-none items-end gap-1 text-[0.9375rem] text-muted sm:font-serif sm:text-lg [&::-webkit-details-marker]:hidden">
          <span className="max-sm:not-group-open:line-clamp-2">{question.prompt}</span>
          <span className="shrink-0 text-accent underline underline-offset-4 group-open:hidden sm:hidden">Read</span>
        </summary>
      </details>
      <Editor
        // Another address means other values, so React must mount the form again.
        key={JSON.stringify(given)}
        question={publicPart(question)}
        designWords={{ actor, store, writes }}
        fromAddress={{ ...given, useCase: given.useCase || question.useCase }}
        heardCheck={given.lock ? await grade('check', question.id, given) : 'none'}
        isFromAddress={!isEmpty(given)}
        serverId={randomUUID()}
        save={saveAttempt}
        post={postAttempt}
      />
      <div className="mt-6">
        <HelpLinks questionId={question.id} current="template" />
      </div>
    </article>
  );
}
