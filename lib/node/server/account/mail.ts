// Sends a mail through the operator's server.
import 'server-only';
import { largeLibraries } from '#lib/node/large-libraries.ts';
import { isLoopback } from '#lib/node/settings/loopback.ts';

type Mail = { readonly from?: string; readonly to: string; readonly subject: string; readonly text: string };

/** nodemailer alone sends the password in the clear if no offer of STARTTLS reaches it. */
export function needsTls(smtpUrl: string): boolean {
  const { username, password, hostname } = new URL(smtpUrl);
  return Boolean(username || password) && !isLoopback(hostname);
}

export async function sendMail(smtpUrl: string, mail: Mail, requireTLS: boolean = needsTls(smtpUrl)): Promise<void> {
  const { createTransport } = await largeLibraries().nodemailer();
  // An option would override what the operator has written in the address.
  const isInAddress = new URL(smtpUrl).searchParams.has('requireTLS');
  await createTransport({ url: smtpUrl, ...(isInAddress ? {} : { requireTLS }) }).sendMail(mail);
}
