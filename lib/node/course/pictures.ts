// The pictures that explain the answers of cards and questions.
import type { PictureRef } from '#lib/cards/picture.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';

export const pictureOfQuiz = (_quiz: Quiz, _lessonSlug: string): PictureRef | undefined => undefined;
