import { loadSheetAnswers } from '#lib/node/server/progress/sheet-answers.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { isBlank, textOfSentence } from '#lib/practice/template/whole-answer.ts';

export const dynamic = 'force-dynamic';

const maxLines = 5;

/** For the cheat sheet of an older release: the sentences that today's sheet marks. Never makes a guest. */
export async function GET(): Promise<Response> {
  const who = await viewer();
  const answers = who ? await loadSheetAnswers(who.id, await learnerDay(Date.now())) : [];
  const lines = answers.flatMap(({ answer, marked }) =>
    answer.paragraphs.flat().filter((parts) => parts.filter(isBlank).some(({ name }) => marked.includes(name))),
  );
  return Response.json(lines.slice(0, maxLines).map(textOfSentence), {
    headers: { 'Cache-Control': 'private, no-store' },
  });
}
