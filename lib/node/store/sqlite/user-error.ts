/** An error whose message tells the user what to do. */
export class UserError extends Error {}
