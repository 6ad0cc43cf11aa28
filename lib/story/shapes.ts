// The signs that stories and diagrams share, as outlines around (0, 0) that fit into 16 by 16.

/** A padlock. */
export const lockSign = 'M-5.5 -1.5H5.5V6.5H-5.5ZM-3 -1.5V-4A3 3 0 0 1 3 -4V-1.5';

/** A cylinder. */
export const storeSign = 'M-6 -4.5A6 2.25 0 0 0 6 -4.5A6 2.25 0 0 0 -6 -4.5V4.5A6 2.25 0 0 0 6 4.5V-4.5';

/** The bar at which a refused arrow stops, for an arrow that runs up or down. */
export const refusedBar = 'M-9 0H9';

const clientSigns = [
  'M-6 0A6 6 0 0 0 6 0A6 6 0 0 0 -6 0Z',
  'M-5.5 -5.5H5.5V5.5H-5.5Z',
  'M0 -7L7 6H-7Z',
  'M0 -7.5L7.5 0L0 7.5L-7.5 0Z',
] as const;

/** A circle, a square, a triangle and a diamond, to be filled with the client's colour. */
export const clientSign = (hue: number): string => clientSigns[hue % clientSigns.length] ?? clientSigns[0];
