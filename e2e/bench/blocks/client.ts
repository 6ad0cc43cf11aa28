// A visitor or learner who sends requests as the pages do. A request that does not succeed stops the benchmark.
import { randomUUID } from 'node:crypto';
import { tabHeader } from '#lib/sync/change-marks.ts';
import { type Receipt, visitorId } from '#lib/sync/operation.ts';
import { actionNamed, callAction } from '../../support/site/server-actions.ts';
import { type StoredLearner, sessionCookie } from '../../support/site/stored-learner.ts';
import { zone } from '../review/learners.ts';

export type Client = {
  send(path: string, body?: BodyInit): Promise<Buffer>;
  /** `expected` is a part of the answer. Without it, every operation has to be saved. `me` asks for the marks too. */
  save(operations: object | readonly object[], expected?: string, me?: object): Promise<void>;
  act(name: string, input: object, expected: string): Promise<string>;
  postForm(name: string, fields: Readonly<Record<string, string>>): Promise<void>;
};

function expecting(expected: string, answer: Buffer): string {
  if (!answer.includes(expected)) throw new Error(`expected ${expected}, but got ${answer.subarray(0, 500)}`);
  return String(answer);
}

export function clientOf(address: string, learner?: StoredLearner): Client {
  const { token, userId: viewerId = visitorId } = learner ?? {};
  const cookies = new Map([['fencepost-zone', zone], ...(token ? [[sessionCookie, token] as const] : [])]);
  const tab = randomUUID();
  const headers = (): Record<string, string> => ({
    cookie: [...cookies].map((pair) => pair.join('=')).join('; '),
    [tabHeader]: tab,
  });
  async function read(response: Response): Promise<Buffer> {
    if (response.status >= 400) throw new Error(`${response.url} answered ${response.status}`);
    for (const line of response.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^(.*?)=(.*?);/.exec(line) ?? [];
      cookies.set(name, value);
    }
    return Buffer.from(await response.arrayBuffer());
  }
  const call = async (name: string, body: BodyInit): Promise<Buffer> =>
    read(await callAction(address, actionNamed(name), body, headers()));
  const send: Client['send'] = async (path, body) =>
    read(await fetch(address + path, { headers: headers(), ...(body && { method: 'POST', body }) }));
  return {
    send,
    async save(given, expected, me) {
      const operations = [given].flat().map((operation) => ({ ...operation, reviewId: randomUUID() }));
      const answer = await send('/api/reviews', JSON.stringify({ viewerId, operations, me }));
      const { answers } = JSON.parse(expecting(expected ?? '"answered"', answer)) as { answers: readonly Receipt[] };
      const unsaved = expected ? -1 : operations.findIndex((_, at) => answers[at]?.kind !== 'saved');
      if (unsaved >= 0)
        throw new Error(`not saved: ${JSON.stringify([answers[unsaved], operations[unsaved]]).slice(0, 500)}`);
    },
    act: async (name, input, expected) => expecting(expected, await call(name, JSON.stringify([input]))),
    async postForm(name, fields) {
      const form = new FormData();
      // This is how React sends a form as the second argument.
      for (const [field, value] of Object.entries(fields)) form.set(`_1_${field}`, value);
      form.set('0', '[null,"$K1"]');
      const [refusal] = /"errors":\{".*/.exec(String(await call(name, form))) ?? [];
      if (refusal) throw new Error(`${name} was refused: ${refusal}`);
    },
  };
}
