// @ts-check
// Joins the neighbouring inline scripts of each built page. The Content-Security-Policy names each script by its hash, and a lesson has
// dozens: more than fit into the 4 kB that nginx allows for headers.
import fs from 'node:fs';
import path from 'node:path';

/** @type {(distDir: string) => void} */
export function joinScripts(distDir) {
  const folder = path.join(distDir, 'server');
  for (const name of fs.readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.html')) continue;
    const file = path.join(folder, name);
    const joined = fs
      .readFileSync(file, 'utf8')
      .replaceAll('])</script><script>self.__next_f.push(', ']);self.__next_f.push(');
    fs.writeFileSync(file, joined);
  }
}
