/** What a learner calls the rows of each table in a data file. */
export const tableTitles = {
  Plan: 'Plan',
  Evening: 'Evenings',
  LessonRead: 'Lessons read',
  Note: 'Notes',
  QuizAnswer: 'Quiz answers',
  Prediction: 'Predictions',
  Attempt: 'Practice answers',
  Draft: 'Drafts and places in lessons',
  LevelResult: 'Puzzles won',
  ExerciseWork: 'Find the bug',
  Fit: 'Personal parameters',
  OwnCard: 'Cards',
  ReviewLog: 'Reviews',
  Media: 'Pictures and sounds',
} as const;
export type TitledTable = keyof typeof tableTitles;
