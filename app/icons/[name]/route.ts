// The icons of the installed app. Draw them again when icon.svg changes. Phones cut an icon to their own shape, so two
// have a margin in #0b5a52: maskable.png has 64 of 512 px, and apple.png has 10 of 180 px.
import { readFileSync } from 'node:fs';
import path from 'node:path';

export const dynamic = 'force-static';
export const dynamicParams = false;

const names = ['192.png', '512.png', 'maskable.png', 'apple.png'];

export function generateStaticParams(): { name: string }[] {
  return names.map((name) => ({ name }));
}

export async function GET(_: Request, { params }: { params: Promise<{ name: string }> }): Promise<Response> {
  const { name } = await params;
  if (!names.includes(name)) return new Response(null, { status: 404 });
  const picture = readFileSync(path.join(process.cwd(), 'app', 'icons', name));
  return new Response(picture, { headers: { 'Content-Type': 'image/png' } });
}
