// Every setting, with its default, the check of its value and its line for `--help`. An empty value counts as not set.
import { isIP } from 'node:net';
import * as z from 'zod';

export const minSecretLength = 16;

const text = (must: string, accepts: (value: string) => boolean) => z.string().refine(accepts, must);

const address = (must: string, ...protocols: string[]) =>
  text(
    must,
    (value) =>
      protocols.some((one) => value.startsWith(`${one}://`)) && URL.canParse(value) && new URL(value).host !== '',
  );

const wholeNumber = (max: number) =>
  text(`be a number from 1 to ${max}`, (value) => /^\d+$/.test(value) && +value >= 1 && +value <= max).transform(
    Number,
  );

export const isPostgresUrl = (url: string): boolean => /^postgres(ql)?:\/\//i.test(url);

function isNetwork(text: string): boolean {
  const [, address = '', bits = '0'] = /^([^/]+)(?:\/(\d+))?$/.exec(text.trim()) ?? [];
  return isIP(address) !== 0 && Number(bits) <= (isIP(address) === 4 ? 32 : 128);
}

/** Each message follows “NAME must”. */
const schema = z.object({
  PORT: wholeNumber(65535).default(3000).describe('the port; 3000 unless set'),
  LISTEN_ADDRESS: text('be an IP address such as 127.0.0.1', (value) => isIP(value) !== 0)
    .optional()
    .describe('the one address to listen at, such as 127.0.0.1'),
  NEXTAUTH_URL: address('be an address such as http://localhost:3000', 'http', 'https')
    .optional()
    .describe('the address that people type; needed behind a proxy'),
  DATABASE_URL: text(
    'be a SQLite file such as file:./data/fencepost.db, or an address such as postgres://user:password@host/name, with signs in the password percent-encoded',
    (value) => /^file:[^?]/.test(value) || (isPostgresUrl(value) && URL.canParse(value)),
  )
    .optional()
    .describe('file:/folder/fencepost.db, or postgres://user:password@host/name'),
  NEXTAUTH_SECRET: z
    .string()
    .min(
      minSecretLength,
      `have at least ${minSecretLength} characters, and quotes if it has a #. Leave it out to have one made`,
    )
    .optional()
    .describe('signs sessions; made and stored with the data unless set'),
  TRUSTED_PROXIES: text('be addresses or networks with commas between them, such as 127.0.0.1,172.16.0.0/12', (list) =>
    list.split(',').every(isNetwork),
  )
    .transform((list) => list.split(',').map((proxy) => proxy.trim()))
    .default(['127.0.0.1', '::1'])
    .describe('whose X-Forwarded-For counts; this machine unless set'),
  SIGN_UP: z
    .string()
    .toLowerCase()
    .pipe(z.enum(['open', 'closed'], 'be open or closed'))
    .default('open')
    .describe('closed refuses new accounts'),
  SIGN_UPS_PER_HOUR: wholeNumber(1_000_000).default(120).describe('from one address; 120 unless set'),
  GUESTS_PER_HOUR: wholeNumber(1_000_000).default(200).describe('from one address; 200 unless set'),
  SMTP_URL: address(
    'be an address such as smtps://user:password@mail.example.org, with signs in the password percent-encoded',
    'smtp',
    'smtps',
  )
    .optional()
    .describe('the server that sends links for a new password'),
  MAIL_FROM: text('be an e-mail address such as fencepost@example.org', (value) => /\S@\S/.test(value))
    .optional()
    .describe('the sender of those mails'),
  GITHUB_ID: z.string().optional().describe('with GITHUB_SECRET, offers sign-in with GitHub'),
  GITHUB_SECRET: z.string().optional().describe('see GITHUB_ID'),
  GOOGLE_ID: z.string().optional().describe('with GOOGLE_SECRET, offers sign-in with Google'),
  GOOGLE_SECRET: z.string().optional().describe('see GOOGLE_ID'),
  LLM_BASE_URL: address('be an address such as http://localhost:11434/v1', 'http', 'https')
    .refine((url) => !/^\w+:\/\/[^/]*@|[?#]/.test(url), 'have no password and no query. Put a key into LLM_API_KEY')
    .transform((url) => new URL(url).href.replace(/(\/chat\/completions)?\/*$/, ''))
    .optional()
    .describe('an OpenAI-compatible server, whose language model reads answers'),
  LLM_MODEL: z
    .string()
    .trim()
    .max(200, 'have at most 200 characters')
    .optional()
    .describe('the name of that model; see check-model'),
  LLM_API_KEY: z
    .string()
    .trim()
    .regex(/^[!-~]*$/, 'be the key alone, without spaces')
    .optional()
    .describe('the key, if that server needs one'),
  // Node's fetch waits no longer.
  LLM_TIMEOUT_SECONDS: wholeNumber(300).default(90).describe('for one reading, with its retries; 90 unless set'),
  LLM_LEARNER_PER_DAY: wholeNumber(10_000).default(40).describe('requests for one learner; 40 unless set'),
  LLM_SITE_PER_DAY: wholeNumber(10_000).default(500).describe('requests for all learners; 500 unless set'),
  LLM_AT_ONCE: wholeNumber(100).default(2).describe('requests at the same time; 2 unless set'),
});

/** A message never repeats the value of these. */
const secrets = ['NEXTAUTH_SECRET', 'SMTP_URL', 'LLM_BASE_URL', 'LLM_API_KEY'];

/** What each setting is for, by its name. */
export const variables: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(schema.shape).map(([name, { description = '' }]) => [name, description]),
);

export type Environment = z.output<typeof schema> & { readonly NEXTAUTH_URL: string };

/** Throws one sentence about the first wrong value. `sources` names the file that a value came from. */
export function parseEnvironment(
  from: Readonly<Record<string, string | undefined>>,
  sources: ReadonlyMap<string, string> = new Map(),
): Environment {
  const { data, error } = schema.safeParse(Object.fromEntries(Object.entries(from).filter(([, value]) => value)));
  if (error) {
    const { path, message } = error.issues[0]!;
    const name = String(path[0]);
    const source = sources.has(name) ? `${sources.get(name)}: ` : '';
    const isSecret = secrets.includes(name) || (name === 'DATABASE_URL' && /@|password/i.test(from[name] ?? ''));
    throw new Error(`${source}${name} must ${message}${isSecret ? '' : `; it is "${from[name]}"`}.`);
  }
  if (data.SMTP_URL && !data.MAIL_FROM) throw new Error('SMTP_URL needs MAIL_FROM, the address that sends the mails.');
  return { ...data, NEXTAUTH_URL: data.NEXTAUTH_URL ?? `http://localhost:${data.PORT}` };
}

let parsed: Environment | undefined;

/** The settings of the running site. Its command has put the session key into the environment. */
export function env(): Environment & { readonly NEXTAUTH_SECRET: string } {
  parsed ??= parseEnvironment(process.env);
  if (!parsed.NEXTAUTH_SECRET) throw new Error('There is no session key. Start the site with npm start.');
  return parsed as ReturnType<typeof env>;
}
