// The rows that a request would otherwise read several times.
import 'server-only';
import { listScores } from '#lib/node/store/attempts.ts';
import { findCourseStates } from '#lib/node/store/card-states.ts';
import { listEvenings } from '#lib/node/store/evenings.ts';
import { listExerciseResults } from '#lib/node/store/exercise-work.ts';
import { findLessonsRead } from '#lib/node/store/lessons-read.ts';
import { listLevelsWon } from '#lib/node/store/level-results.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { listSurprises } from '#lib/node/store/predictions.ts';
import { findActivity } from '#lib/node/store/review-log.ts';
import { oncePerRequest } from '../request/once-per-request.ts';

export const readActivity = oncePerRequest(findActivity);
export const readCourseStates = oncePerRequest(findCourseStates);
export const readEvenings = oncePerRequest(listEvenings);
export const readExerciseResults = oncePerRequest(listExerciseResults);
export const readLessons = oncePerRequest(findLessonsRead);
export const readLevelsWon = oncePerRequest(listLevelsWon);
export const readScores = oncePerRequest(listScores);
export const readSettings = oncePerRequest(findSettings);
export const readSurprises = oncePerRequest(listSurprises);
