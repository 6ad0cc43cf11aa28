// @ts-check
// Every setting, with its line for `--help` and the check of its value. An empty value counts as not set.
import { isIP } from 'node:net';

export const minSecretLength = 16;

/** @typedef {{ about: string, must?: string, accepts?: (value: string) => boolean, isSecret?: true }} Variable */

/** @type {(...protocols: string[]) => (value: string) => boolean} */
const isAddress =
  (...protocols) =>
  (value) =>
    protocols.some((protocol) => value.startsWith(`${protocol}://`)) &&
    URL.canParse(value) &&
    new URL(value).host !== '';

/** @type {(most: number) => Pick<Variable, 'must' | 'accepts'>} */
const wholeNumber = (most) => ({
  must: `be a number from 1 to ${most}`,
  accepts: (value) => /^\d+$/.test(value) && Number(value) >= 1 && Number(value) <= most,
});

/** @type {(text: string) => boolean} */
function isNetwork(text) {
  const [, address = '', bits = '0'] = /^([^/]+)(?:\/(\d+))?$/.exec(text) ?? [];
  return isIP(address) !== 0 && Number(bits) <= (isIP(address) === 4 ? 32 : 128);
}

/** @type {Readonly<Record<string, Variable>>} */
export const variables = {
  PORT: { about: 'the port; 3000 unless set', ...wholeNumber(65535) },
  LISTEN_ADDRESS: {
    about: 'the one address to listen at, such as 127.0.0.1',
    must: 'be an IP address such as 127.0.0.1',
    accepts: (value) => isIP(value) !== 0,
  },
  NEXTAUTH_URL: {
    about: 'the address that people type; needed behind a proxy',
    must: 'be an address such as http://localhost:3000',
    accepts: isAddress('http', 'https'),
  },
  DATABASE_URL: {
    about: 'the SQLite file, as file:/folder/fencepost.db',
    must: 'be a SQLite file such as file:./data/fencepost.db',
    accepts: (value) => /^file:[^?]/.test(value),
  },
  NEXTAUTH_SECRET: {
    about: 'signs sessions; made beside the database unless set',
    must: `have at least ${minSecretLength} characters, and quotes if it has a #. Leave it out to have one made`,
    accepts: (value) => value.length >= minSecretLength,
    isSecret: true,
  },
  TRUSTED_PROXIES: {
    about: 'whose X-Forwarded-For counts; this machine unless set',
    must: 'be addresses or networks with commas between them, such as 127.0.0.1,172.16.0.0/12',
    accepts: (value) => value.split(',').every((one) => isNetwork(one.trim())),
  },
  SIGN_UP: {
    about: 'closed refuses new accounts',
    must: 'be open or closed',
    accepts: (value) => /^(open|closed)$/i.test(value),
  },
  SIGN_UPS_PER_HOUR: { about: 'from one address; 20 unless set', ...wholeNumber(1_000_000) },
  GUESTS_PER_HOUR: { about: 'from one address; 60 unless set', ...wholeNumber(1_000_000) },
  SMTP_URL: {
    about: 'the server that sends links for a new password',
    must: 'be an address such as smtps://user:password@mail.example.org, with signs in the password percent-encoded',
    accepts: isAddress('smtp', 'smtps'),
    isSecret: true,
  },
  MAIL_FROM: {
    about: 'the sender of those mails',
    must: 'be an e-mail address such as fencepost@example.org',
    accepts: (value) => /\S@\S/.test(value),
  },
  GITHUB_ID: { about: 'with GITHUB_SECRET, offers sign-in with GitHub' },
  GITHUB_SECRET: { about: 'see GITHUB_ID' },
  GOOGLE_ID: { about: 'with GOOGLE_SECRET, offers sign-in with Google' },
  GOOGLE_SECRET: { about: 'see GOOGLE_ID' },
};
