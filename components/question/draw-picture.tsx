// A file of its own, so that the lanes are not part of a page's first script.
import type { ReactNode } from 'react';
import { Picture } from '#components/diagram/picture.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import type { DrawnPicture } from '#lib/cards/answer-picture.ts';

export const drawPicture = (drawn: DrawnPicture): ReactNode =>
  'svg' in drawn ? <Picture drawing={drawn} /> : <StoryPicture story={drawn.story} label={drawn.text} />;
