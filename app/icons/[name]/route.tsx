// The icons of the installed app, drawn from icon.svg during the build.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { ImageResponse } from 'next/og';

export const dynamic = 'force-static';
export const dynamicParams = false;

/** Phones cut an icon to their own shape, so theirs have a filled margin. */
const icons = {
  '192.png': { size: 192, margin: 0 },
  '512.png': { size: 512, margin: 0 },
  'maskable.png': { size: 512, margin: 64 },
  'apple.png': { size: 180, margin: 10 },
};

export function generateStaticParams(): { name: string }[] {
  return Object.keys(icons).map((name) => ({ name }));
}

export async function GET(_: Request, { params }: { params: Promise<{ name: string }> }): Promise<Response> {
  const { size, margin } = icons[(await params).name as keyof typeof icons];
  const svg = readFileSync(path.join(process.cwd(), 'app', 'icon.svg'), 'base64');
  const inner = size - 2 * margin;
  return new ImageResponse(
    <div style={{ display: 'flex', padding: margin, background: margin > 0 ? '#0b5a52' : 'transparent' }}>
      {/* biome-ignore lint/performance/noImgElement: this is drawn into a PNG */}
      <img alt="" src={`data:image/svg+xml;base64,${svg}`} width={inner} height={inner} />
    </div>,
    { width: size, height: size },
  );
}
