export { layOut } from './still/layout.ts';
