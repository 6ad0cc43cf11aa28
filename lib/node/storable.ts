/** Text that both databases keep as it is. They would change half a surrogate pair, and PostgreSQL refuses a zero. */
export const storable = (text: string): string => text.replace(/[\p{Surrogate}\0]/gu, '\uFFFD');
