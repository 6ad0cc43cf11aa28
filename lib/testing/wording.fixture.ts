// Phrases that the product avoids, each with what to write instead.
const habits: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [/(?<![\w-])(?:nobody|somebody|anybody|everybody|whoever)(?![\w-])/i, 'name the actor'],
  [/\bfor ever\b/i, 'forever'],
  [/\b(?:in vain|all the same|need not|anew|dearer|for want of|speaks? against)\b/i, 'use everyday words'],
  [
    /\b(?:comes? to life|holds? its breath|looks? whether|takes? always|stands? (?:below|above))\b/i,
    'say what happens',
  ],
  [/\bby (?:our|notes|its (?:own )?account|a summary)\b|, by antirez/i, 'according to'],
  [
    /\b(?:notes (?:on the paper|report)|(?<!say it )from memory|as we remember|own reasoning|our reading|second-hand|study page)\b/i,
    'state the fact and cite it',
  ],
];

export function habitsIn(text: string): string[] {
  const oneLine = text.replaceAll(/\s+/g, ' ');
  return habits.flatMap(([pattern, instead]) => {
    const found = pattern.exec(oneLine);
    return found ? [`“${found[0]}”: ${instead}`] : [];
  });
}
