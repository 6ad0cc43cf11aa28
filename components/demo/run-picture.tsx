export { RunPicture } from './player/run-picture.tsx';
