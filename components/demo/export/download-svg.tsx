'use client';
// A button that saves the picture of a run as a file, at its normal size and with the lanes as on the screen. The code that
// writes the file is loaded only when the reader presses the button.
import { useState } from 'react';
import { isUnfolded } from '#components/demo/picture/unfolded.ts';
import { Button } from '#components/ui/button.tsx';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { rowsOf, type System, type Trace } from '#lib/lock/index.ts';
import { CROWD, crowdOf } from '#lib/timeline/crowd.ts';
import { pictureOf } from '#lib/timeline/layout.ts';
import { stretchFor } from '#lib/timeline/scale.ts';

export function DownloadSvg({ system, trace }: { system: System; trace: Trace }) {
  const [failed, setFailed] = useState(false);
  const save = async () => {
    setFailed(false);
    try {
      const text = await fileOf(system, trace);
      offer(text, `${system.scenario.id.replace(/[^\w-]+/g, '-')}.svg`);
    } catch {
      setFailed(true);
    }
  };
  return (
    <>
      <Button size="small" onClick={save}>
        Download SVG
      </Button>
      <span className="text-sm text-muted empty:absolute not-empty:ml-1" aria-live="polite">
        {failed && 'The picture did not load. Check your connection and try again.'}
      </span>
    </>
  );
}

async function fileOf(system: System, trace: Trace): Promise<string> {
  const { scenario } = system;
  const told = { title: scenario.title, rows: rowsOf(trace, scenario) };
  if (Object.keys(scenario.clients).length > CROWD) {
    const { crowdFile } = await import('./crowd-file.ts');
    return crowdFile({ ...told, picture: crowdOf(trace, scenario) });
  }
  const { svgFile } = await import('./svg-file.ts');
  const picture = pictureOf(trace, scenario, stretchFor(firstTrace(system)), isUnfolded(system));
  return svgFile({ ...told, picture, broken: trace.violations.map(({ words }) => words) });
}

function offer(text: string, name: string) {
  const address = URL.createObjectURL(new Blob([text], { type: 'image/svg+xml' }));
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  // The browser may read the address a little later.
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
}
