import { answerAuth } from '#lib/node/server/account/auth-route.ts';

export { answerAuth as GET, answerAuth as POST };
