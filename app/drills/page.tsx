import { permanentRedirect } from 'next/navigation';

/** A released address. The browser keeps its anchor, which names a drill. */
export default function DrillsPage(): never {
  permanentRedirect('/quiz?kind=drills');
}
