// What an installed Fencepost may take of a disk.
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';

const maxMegabytes = 300;

export function expectSmallInstall(prefix: string): void {
  const folder = path.join(prefix, 'lib/node_modules/fencepost');
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => path.join(folder, name));
  const foreign = files
    .filter((file) => path.basename(file) === 'package.json')
    .filter((file) => {
      const { os = [process.platform], cpu = [process.arch] } = JSON.parse(readFileSync(file, 'utf8'));
      return !os.includes(process.platform) || !cpu.includes(process.arch);
    });
  expect(foreign, 'packages for other systems').toEqual([]);
  expect(files.reduce((sum, file) => sum + lstatSync(file).size, 0) / 1e6).toBeLessThan(maxMegabytes);
}
