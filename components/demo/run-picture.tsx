'use client';
// The timeline of a run with its own state: the available width, the zoom, and whether the servers of a cluster share a
// lane. The caller provides the run and the current moment.
import { useCallback, useMemo, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import type { System, Trace } from '#lib/lock/index.ts';
import { pictureOf } from '#lib/timeline/layout.ts';
import { stretchToFit, useAvailableWidth } from './picture/available-width.ts';
import { Timeline } from './picture/timeline.tsx';
import { clamped, farthest, nearest, type ZoomBy, zoomStep } from './picture/zoom.ts';

export function RunPicture({
  system,
  trace,
  cursor,
  over,
  label,
  tools = true,
}: {
  system: System;
  trace: Trace;
  cursor: number;
  /** Is the current moment the end of the run? */
  over: boolean;
  label: string;
  /** Shows buttons for the zoom. Wheel, fingers and keys always work. */
  tools?: boolean;
}) {
  const holder = useRef<HTMLDivElement>(null);
  const room = useAvailableWidth(holder);
  const natural = useMemo(() => stretchToFit(system, room), [system, room]);
  const [zoomed, setZoom] = useState(1);
  const [unfolded, setUnfolded] = useState(false);
  const picture = useMemo(
    () => pictureOf(trace, system, natural * zoomed, unfolded),
    [trace, system, natural, zoomed, unfolded],
  );
  const whole = useCallback(
    () => zoomToFit((zoom) => pictureOf(trace, system, natural * zoom, unfolded).width, room),
    [trace, system, natural, unfolded, room],
  );
  const zoom: ZoomBy = useCallback((by) => setZoom((now) => (by === 'fit' ? whole() : clamped(now * by))), [whole]);
  return (
    <div ref={holder}>
      <Timeline
        picture={picture}
        cursor={cursor}
        title={system.scenario.title}
        label={label}
        over={over}
        zoom={zoom}
        fold={() => setUnfolded((now) => !now)}
      />
      {tools && (
        <p className="mt-1 flex justify-end gap-1">
          <Tool name="Zoom out" by={1 / zoomStep} zoom={zoom} off={zoomed <= farthest}>
            −
          </Tool>
          <Tool name="Zoom in" by={zoomStep} zoom={zoom} off={zoomed >= nearest}>
            +
          </Tool>
          <Tool name="Fit the whole run" by="fit" zoom={zoom}>
            Fit
          </Tool>
        </p>
      )}
    </div>
  );
}

/** The labels keep their size, so the width does not shrink in proportion to the zoom. A few tries come close. */
export function zoomToFit(widthAt: (zoom: number) => number, room: number | null): number {
  if (room === null) return 1;
  let zoom = 1;
  for (let tries = 0; tries < 6; tries += 1) {
    const width = widthAt(zoom);
    if (width <= room || zoom <= farthest) break;
    zoom = clamped(zoom * Math.min(0.97, room / width));
  }
  return zoom;
}

function Tool({
  name,
  by,
  zoom,
  off = false,
  children,
}: {
  name: string;
  by: number | 'fit';
  zoom: ZoomBy;
  off?: boolean;
  children: string;
}) {
  return (
    <Button
      variant="plain"
      size="small"
      className="min-w-9 px-2! no-underline! hover:underline! pointer-coarse:min-w-11"
      aria-label={name}
      title={name}
      aria-disabled={off || undefined}
      onClick={() => zoom(by)}
    >
      {children}
    </Button>
  );
}
