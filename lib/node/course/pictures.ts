// What a card or question says about its picture. This draws nothing, so no request waits for the engine.
import { answerPictures } from '#content/answer-pictures.ts';
import { lessonDiagrams } from '#content/diagrams/lessons/index.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import type { PictureRef } from '#lib/cards/answer-picture.ts';
import { livePathOf } from '#lib/demo/live/address.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';
import { withUnits } from '#lib/units.ts';

export function pictureOf(id: string): PictureRef {
  const picture = answerPictures[id];
  if (!picture) throw new Error(`content/answer-pictures.ts has no picture “${id}”`);
  const { live, says, height } = picture;
  const scenario = scenarioById(id);
  const href = live ? `${livePathOf(live[0])}?on=${live[1]}&do=${live[2]}` : scenario && `/demos/${id}`;
  return { id, says: withUnits(says ?? scenario?.point ?? lessonDiagrams[id]!.caption), height, ...(href && { href }) };
}

export const pictureOfQuiz = ({ picture }: Quiz): PictureRef | undefined =>
  picture === undefined ? undefined : pictureOf(picture);
