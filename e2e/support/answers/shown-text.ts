/** A text of the course as it stands in an accessible name. */
export const shownText = (text: string): string => text.replaceAll('`', '').replace(/\s+/g, ' ').trim();
