// Reads and checks the environment once. `npm start` fills in the defaults. A server that is started in another way gets one sentence that
// names everything that is missing.
import { z } from 'zod';

const optional = z.string().min(1).optional().catch(undefined);

const count = (standard: number) =>
  optional.transform((text) => Number(text ?? standard)).pipe(z.int('must be a number'));

const unset = { error: 'is not set' };

const schema = z.object({
  DATABASE_URL: z.string(unset).startsWith('file:', 'must be a SQLite file such as file:./data/fencepost.db'),
  NEXTAUTH_SECRET: z.string(unset).min(16, 'must be at least 16 characters'),
  // `localhost:3000` would be a valid address too, with the scheme `localhost`.
  NEXTAUTH_URL: z
    .string(unset)
    .pipe(z.url({ protocol: /^https?$/, error: 'must be the address of the site, such as http://localhost:3000' })),
  TRUSTED_PROXIES: optional.transform((list = '127.0.0.1,::1') => list.split(',').map((proxy) => proxy.trim())),
  SIGN_UP: optional
    .transform((state = 'open') => state.toLowerCase())
    .pipe(z.enum(['open', 'closed'], 'must be open or closed')),
  SIGN_UPS_PER_HOUR: count(20),
  GUESTS_PER_HOUR: count(60),
  SMTP_URL: optional,
  MAIL_FROM: optional,
  GITHUB_ID: optional,
  GITHUB_SECRET: optional,
  GOOGLE_ID: optional,
  GOOGLE_SECRET: optional,
});

type Environment = z.infer<typeof schema>;

/** Checks an environment; throws one sentence that names every variable that is missing or wrong. */
export function readEnvironment(from: Record<string, string | undefined>): Environment {
  const result = schema.safeParse(from);
  if (result.success) return result.data;
  const faults = result.error.issues.map((issue) => `${issue.path.join('.')} ${issue.message}`);
  throw new Error(
    `The environment is incomplete: ${faults.join('; ')}. Start the site with npm start, which sets all of it.`,
  );
}

let kept: Environment | undefined;

export function env(): Environment {
  kept ??= readEnvironment(process.env);
  return kept;
}
