'use client';
import { Button } from '#components/ui/button.tsx';

export function PrintButton() {
  return (
    <Button onClick={() => window.print()} className="print:hidden">
      Print
    </Button>
  );
}
