// How statistics and reports write shares and dates.

const dates = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', timeZone: 'UTC' });

export const percent = (share: number): string => `${Math.round(share * 100)}%`;

/** `15 Oct`, or in another year than today's `15 Oct 2025`. */
export function shortDate(date: string, today: string = date): string {
  const text = dates.format(Date.parse(date));
  const year = date.slice(0, 4);
  return today.startsWith(year) ? text : `${text} ${year}`;
}
