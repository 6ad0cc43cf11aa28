#!/usr/bin/env node
// @ts-check
// The command `fencepost`. In a checkout it first installs and builds what is missing.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { checkNode, root } from './installation.mjs';
import { stop } from './report.mjs';
import { commands, help, withAdvice } from './run.mjs';

checkNode();
const words = process.argv.slice(2);
const [name = 'start', ...operands] = words;
if (name === 'help' || words.includes('--help') || words.includes('-h')) console.log(help());
else if (name === '--version' || name === '-v') {
  console.log(JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')).version);
} else {
  const flag = words.find((word) => word.startsWith('-'));
  const command = commands.find((one) => one.name === name);
  if (flag) stop(`There is no option ${flag}. Settings are variables, such as PORT; see fencepost --help.`);
  if (!command) stop(`There is no command "${name}". See fencepost --help.`);
  if (operands.length !== (command.operand ? 1 : 0) || operands[0] === '') {
    stop(`usage: fencepost ${name} ${command.operand ?? ''}`);
  }
  await withAdvice((settings) => command.run(settings, operands[0] ?? ''));
}
