// A visibility timeout is a lease on a message. The job takes longer than the timeout, so the queue hands it to a
// second worker.
import { type Choices, code, type Scenario } from '#lib/lock/index.ts';
import { plain, standard } from '../programs/standard.ts';

export const longJob: Choices = {
  ...plain,
  lock: 'visibility-timeout',
  task: 'charge',
  hold: 40,
  recheck: false,
  patience: 40,
};

export const slowWorker: Scenario = standard(longJob, {
  id: 'slow-worker',
  title: 'A job that outlasts its visibility timeout',
  lesson: 'redis',
  point: 'A is still working when the message becomes visible again, so B receives it and the job runs twice.',
  words: {
    client: 'worker',
    lock: 'message in the queue',
    store: 'invoice',
    writes: 'sends it',
    busy: 'works for',
    expires: 'visible again',
    harm: { 'no-double-effect': 'sent twice' },
  },
  does: 'process one message',
  says: {
    acquire: code`const message = await queue.receive(${'options'});`,
    work: 'const invoice = await render(message);',
    write: 'await mail.send(invoice);',
    release: 'await queue.delete(message.receipt);',
  },
  groups: { 'worker 1': ['A'], 'worker 2': ['B'] },
  outcomes: { done: 'invoice sent' },
  expect: { 'no-double-effect': 'violated' },
  states: 55,
  script: [
    'A: acquire',
    'B: acquire',
    'deliver A→sqs: ReceiveMessage, hide for 30',
    'deliver B→sqs: ReceiveMessage, hide for 30',
    'deliver sqs→A: job',
    'deliver sqs→B: no visible message',
    'A: work',
    'timer B: ask again',
    'deliver B→sqs: ReceiveMessage, hide for 30',
    'deliver sqs→B: no visible message',
    'timer B: ask again',
    'deliver B→sqs: ReceiveMessage, hide for 30',
    'deliver sqs→B: job',
    'B: work',
    'A: write',
    'deliver A→store: write 1',
    'deliver store→A: written 1',
    'A: release',
    'deliver A→sqs: DeleteMessage A1',
    'deliver sqs→A: OK',
    'B: write',
    'deliver B→store: write 1',
  ],
});
