// The build runs this beside Next's.
import { writeTopicModel } from '#lib/node/course/practice/clarifying.ts';

writeTopicModel();
