// Each client has a colour, a letter and a shape, so that readers can tell them apart without colours.
const hues = ['a', 'b', 'c', 'd'] as const;

export const ink = (hue: number): string => `var(--client-${hues[hue % hues.length] ?? 'a'})`;
export const soft = (hue: number): string => `var(--client-${hues[hue % hues.length] ?? 'a'}-soft)`;
