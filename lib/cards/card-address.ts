export const cardAddress = (id: string): string => `/review/cards/${id}`;
