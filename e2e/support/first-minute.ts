// The buttons that lead through the first minute of the home page, from run to run and then to its cards.
export const stepsOfStory = [
  'Put a lock on it',
  'Now freeze the holder',
  'Refuse the second ticket',
  'Remember it for the interview',
] as const;
