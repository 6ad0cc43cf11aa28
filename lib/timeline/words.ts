export { moveWords } from '#lib/demo/move-words.ts';
