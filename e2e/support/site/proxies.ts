// The manual's examples of a proxy, and a real nginx with its default buffers to run them.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { programPath } from '../programs.ts';
import { type Running, root, startProgram } from './own-site.ts';

const [, manual = ''] = readFileSync(path.join(root, 'content/manual/running.md'), 'utf8').split('# Behind a proxy');

export function proxyExample(language: string, host: string, sitePort: number): string {
  const [, text = ''] = new RegExp(`\`\`\`${language}\\n([^\`]+)`).exec(manual) ?? [];
  return text.replaceAll('study.example.org', host).replace(':3000', `:${sitePort}`);
}

/** The manual's nginx without TLS. `aboutHost` replaces its line that passes the host. */
export const plainNginx = (port: number, sitePort: number, aboutHost?: string): string =>
  proxyExample('nginx', '_', sitePort)
    .replace('443 ssl', `127.0.0.1:${port}`)
    .replace(/^ *ssl_.*/gm, '')
    .replace(/proxy_set_header Host .*/, (line) => aboutHost ?? line);

/** Writes `host.key` and `host.crt`. */
export function makeCertificate(folder: string, host: string): void {
  const name = ['-subj', `/CN=${host}`, '-addext', `subjectAltName=DNS:${host}`];
  const files = ['-keyout', `${host}.key`, '-out', `${host}.crt`];
  execFileSync(programPath('openssl'), ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', ...name, ...files], {
    cwd: folder,
    stdio: 'ignore',
  });
}

/** A server with TLS listens at `tlsPort`, and has its certificate in the folder. */
export function startNginx(folder: string, servers: string, tlsPort = 0): Promise<Running> {
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${folder}/${name};`,
  );
  const local = servers.replace('443 ssl', `127.0.0.1:${tlsPort} ssl`).replaceAll('/etc/ssl', folder);
  const user = process.getuid?.() === 0 ? 'user root;' : '';
  const settings = `${user} daemon off; pid ${folder}/pid; error_log stderr notice; events {} http { access_log off; ${folders.join(' ')} ${local} }`;
  writeFileSync(`${folder}/nginx.conf`, settings);
  return startProgram([programPath('nginx'), '-e', 'stderr', '-c', `${folder}/nginx.conf`], {}, 'start worker process');
}
