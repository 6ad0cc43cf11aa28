// @module-tag slow
import { once } from 'node:events';
import { SMTPServer } from 'smtp-server';
import { expect, onTestFinished, test, vi } from 'vitest';
import { freePort } from '../../../../e2e/support/free-port.ts';
import { needsTls, sendMail } from './mail.ts';

test.each([
  ['smtp://site:secret@mail.example.org', true],
  ['smtp://token@192.0.2.5:25', true],
  ['smtp://site:secret@localhost.example.org', true],
  ['smtp://site:secret@127.0.0.1.example.org', true],
  ['smtp://mail.example.org', false],
  ['smtp://site:secret@LocalHost:25', false],
  ['smtp://site:secret@127.0.0.2', false],
  ['smtp://site:secret@[::1]:25', false],
])('whether %s needs TLS is %s', (url, needs) => {
  expect(needsTls(url)).toBe(needs);
});

test('where TLS is needed, a server without it gets no password, unless the address allows that', async () => {
  const onAuth = vi.fn((_login, _session, done) => done(new Error('Wrong password')));
  const server = new SMTPServer({ disabledCommands: ['STARTTLS'], disableReverseLookup: true, onAuth });
  const port = await freePort();
  await once(server.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close());
  const url = `smtp://site:secret@127.0.0.1:${port}`;
  const mail = { from: 'site@example.org', to: 'ada@example.org', subject: 'Hello', text: 'Hello' };
  await expect(sendMail(url, mail, true)).rejects.toThrow('STARTTLS');
  expect(onAuth).not.toHaveBeenCalled();
  await expect(sendMail(`${url}?requireTLS=false`, mail, true)).rejects.toThrow('Wrong password');
});
