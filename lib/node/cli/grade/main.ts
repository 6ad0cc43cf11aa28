// `npm run grade -- booking --json < answer.txt`: the grader at a terminal.
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { runCommand } from '../mistake.ts';
import { readAnswer, readArguments, usage } from './input.ts';
import { reportOf, reportText } from './report.ts';

await runCommand(async () => {
  const asked = readArguments(process.argv.slice(2));
  if (asked === 'help') return console.log(usage());
  const { question, json } = asked;
  if (process.stdin.isTTY) console.error(`${question.prompt}\n\nType your answer, then press Ctrl+D.`);
  const report = reportOf(question, hearAnswer(question.id, await readAnswer(process.stdin)));
  console.log(json ? JSON.stringify(report) : reportText(report));
});
