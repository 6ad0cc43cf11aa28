// The viewer's evenings as a calendar file. `?at=19:30` sets the time at which they begin.
import { addDays } from '#lib/day.ts';
import { namesOfCourse } from '#lib/node/course/plan-names.ts';
import { calendarFile, isTimeOfDay, startsAt, usualTime } from '#lib/node/server/plan/calendar.ts';
import { loadTonight } from '#lib/node/server/plan/tonight.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { sharedUrlOf } from '#lib/node/settings/addresses.ts';
import { env } from '#lib/node/settings/schema.ts';
import { postsOf, purposeOf } from '#lib/plan/posts.ts';

export const dynamic = 'force-dynamic';

const kept = { 'Cache-Control': 'private, no-store' };

const sentence = (status: number, text: string) =>
  new Response(`${text}\n`, { status, headers: { ...kept, 'Content-Type': 'text/plain; charset=utf-8' } });

export async function GET(request: Request): Promise<Response> {
  const at = new URL(request.url).searchParams.get('at') ?? usualTime;
  if (!isTimeOfDay(at)) return sentence(400, `The time in the link cannot be read. Write it like ${usualTime}.`);
  const who = await viewer();
  const now = Date.now();
  const day = await learnerDay(now);
  const tonight = who && (await loadTonight(who.id, now, day));
  const interview = tonight?.settings?.interview ?? null;
  if (!who || !tonight || interview === null || interview < day.date) {
    return sentence(404, 'There are no evenings to add yet. Set the date of your interview first.');
  }
  const { plan, tomorrow } = tonight;
  const names = namesOfCourse();
  const posts = tomorrow ? postsOf(tomorrow, addDays(day.date, 1), names) : postsOf(plan, day.date, names);
  // An evening that has begun needs no reminder.
  const isAhead = ({ date }: { readonly date: string }) =>
    date !== day.date || (!tonight.begun && now < startsAt(day, at));
  const evenings = posts
    .filter((post) => post.date < interview && isAhead(post))
    .map((post) => ({ date: post.date, minutes: post.cards + post.lesson + post.answer, about: purposeOf(post) }))
    .filter(({ minutes }) => minutes > 0);
  const site = env().NEXTAUTH_URL;
  // A proxy may hide the host, but the browser names the page that has the link to this file.
  const link = sharedUrlOf(site) ? null : request.headers.get('referer');
  const file = calendarFile({ userId: who.id, evenings, interview, at, site, link, now });
  return new Response(file, {
    headers: {
      ...kept,
      'Content-Type': 'text/calendar; charset=utf-8',
      // Not as an attachment, because an iPhone would then save the file instead of adding it to the calendar.
      'Content-Disposition': 'inline; filename="fencepost-evenings.ics"',
    },
  });
}
