// The drawings that explain answers, as a file made in the build.
import { drawPictures } from '#lib/node/course/diagrams/drawn-pictures.ts';

export const dynamic = 'force-static';

export function GET(): Response {
  return Response.json(drawPictures());
}
