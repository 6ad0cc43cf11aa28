export const deckTools = [
  ['/review/deck', 'All cards'],
  ['/review/cards/new', 'New card'],
  ['/review/import', 'Import'],
  ['/review/export', 'Export'],
  ['/review/stats', 'Statistics'],
] as const;
