export const deckTools = [
  ['/review/deck', 'Your deck'],
  ['/review/cards/new', 'New card'],
  ['/review/import', 'Import'],
  ['/review/export', 'Export'],
  ['/review/stats', 'Statistics'],
] as const;
