// The build runs this beside Next's.

import { allLessons } from '#lib/node/course/lessons.ts';
import { writeBuilt } from '#lib/node/course/mdx/built.ts';
import { topicModel } from '#lib/node/course/practice/clarifying.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { allRetired } from '#lib/node/course/retired.ts';
import { firstMinuteProps } from '#lib/node/server/lessons/first-minute.ts';

const questions = allQuestions();
const rubrics = new Map(questions.map(({ id }) => [id, rubricOf(id)]));
writeBuilt('home', { story: firstMinuteProps() });
writeBuilt('lessons', { lessons: allLessons(), retired: allRetired() });
writeBuilt('practice', { questions, rubrics });
writeBuilt('topics', { model: topicModel() });
