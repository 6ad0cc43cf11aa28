// Released commands name this file with `--config`.
export { default } from '../vitest.config.ts';
