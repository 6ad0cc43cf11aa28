// Asks the site's language model. It is no server action, because Next runs those in turn, and a save would wait.

import * as z from 'zod';
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { requestReading, requestTopics } from '#lib/node/server/model/requests.ts';
import { questionIdSchema, textSchema } from '#lib/node/server/practice/inputs.ts';
import { caseByKey } from '#lib/node/server/practice/mocks.ts';
import { postedJson } from '#lib/node/server/request/posted-json.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { withFormerFields } from '#lib/practice/interview/stored-format.ts';
import { maxQuestion } from '#lib/practice/mock/asking.ts';

export const dynamic = 'force-dynamic';

const maxBytes = 8 * maxQuestion;
const wanted = z.union([
  z.strictObject({
    questionId: questionIdSchema,
    attemptId: z.uuid(),
    answerId: z.string(),
    isRetry: z.boolean().optional(),
  }),
  z.strictObject({ caseKey: z.string().refine(caseByKey), text: textSchema.min(1).max(maxQuestion) }),
]);

export const POST = jsonRoute(async (request) => {
  const input = await postedJson(request, wanted, maxBytes);
  if (input instanceof Response) return input;
  const who = await viewer();
  if (!who) return { kind: 'failed', failure: 'off' };
  return 'caseKey' in input ? requestTopics(who, input) : withFormerFields(await requestReading(who, input));
});
