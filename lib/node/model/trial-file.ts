// Keeps the progress of `check-model` in a file for each model, so that an interrupted check goes on.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { readingRequest } from '#lib/practice/model/request.ts';
import type { LanguageModel } from './model.ts';
import { loneAnswer } from './read.ts';
import { newTrial, type Trial, type TrialAnswer, trialBar } from './trial.ts';

const count = z.int().min(0);
const fileSchema = z.object({
  requestsHash: z.string(),
  hasFailedBefore: z.boolean(),
  found: count,
  missed: count,
  cleared: count,
  rejected: count,
});

export type TrialFile = { readonly name: string; read(): Trial; write(trial: Trial): void };

/** Results count only for the requests, labels and bar that gave them. */
function requestsHashOf(answers: readonly TrialAnswer[]): string {
  // The grader's reading of a text is slow, and is no part of the request.
  const requests = [...new Set(answers.map(({ question }) => questionById(question)!))].map((question) =>
    readingRequest(question, question.prompt, loneAnswer(question, '')),
  );
  return createHash('sha256')
    .update(JSON.stringify([requests, answers, trialBar]))
    .digest('hex');
}

export function trialFileOf(folder: string, model: LanguageModel, answers: readonly TrialAnswer[]): TrialFile {
  const name = path.join(/* turbopackIgnore: true */ folder, `model-check-${model.id}.json`);
  const ownHash = requestsHashOf(answers);
  return {
    name,
    read() {
      try {
        const { requestsHash, ...trial } = fileSchema.parse(
          JSON.parse(fs.readFileSync(/* turbopackIgnore: true */ name, 'utf8')),
        );
        return requestsHash === ownHash ? trial : newTrial(trial.hasFailedBefore);
      } catch {
        // A file that cannot be read may have held a failure.
        return newTrial(fs.existsSync(name));
      }
    },
    write(trial) {
      const newFile = `${name}.${process.pid}`;
      fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
      fs.writeFileSync(newFile, JSON.stringify({ requestsHash: ownHash, ...trial }), { flush: true });
      // Renaming is atomic, so neither a kill nor a second check leaves half a file.
      fs.renameSync(newFile, name);
    },
  };
}
