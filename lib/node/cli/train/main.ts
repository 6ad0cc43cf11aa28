// `npm run train`: learns the parts of the grader's model that are out of date, and writes their files.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { checksumOf } from '#lib/node/course/practice/checksum.ts';
import { furtherFile, modelFile, readModel } from '#lib/node/course/practice/grader.ts';
import { foundingCourse, furtherCourse } from '#lib/node/course/practice/samples.ts';
import { trainFurther } from '#lib/practice/learning/further.ts';
import { train } from '#lib/practice/learning/train.ts';
import { packModel } from '#lib/practice/reading/model.ts';

function write(file: string, bytes: Uint8Array): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, bytes);
  console.error(`Wrote ${path.relative(process.cwd(), file)}.`);
}

const founding = foundingCourse();
const checksum = checksumOf(founding);
if (existsSync(modelFile) && readModel(modelFile).checksum === checksum)
  console.error('The founding questions are up to date.');
else {
  const count = founding.flatMap(({ samples }) => samples).length;
  console.error(`Learning the founding questions from ${count} samples. This takes a few minutes.`);
  write(modelFile, packModel(train(founding, checksum)));
}

// A further question is learnt in a moment, so it needs no checksum.
const base = readModel(modelFile);
for (const question of furtherCourse()) {
  const file = furtherFile(question.context.id);
  const bytes = packModel(trainFurther(base, founding, question));
  if (existsSync(file) && readFileSync(file).equals(bytes)) console.error(`${question.context.id} is up to date.`);
  else write(file, bytes);
}
