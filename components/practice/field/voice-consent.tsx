// Tells the learner where their voice goes, where the browser cannot promise to keep it on the device.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';

type Props = { readonly maker: string | null };

const unknownMaker = 'the maker of your browser or device';

export function VoiceQuestion({ maker }: Props): ReactNode {
  return (
    <>
      “Speak” sends your voice to <b className="font-medium">{maker ?? unknownMaker}</b>, which turns it into text.
      Fencepost gets only the text.
    </>
  );
}

export function VoiceLine({ maker, onTurnOff }: Props & { readonly onTurnOff: () => void }): ReactNode {
  return (
    <p className="text-sm text-muted">
      “Speak” sends your voice to {maker ?? unknownMaker}.{' '}
      <Button variant="plain" size="small" className="px-1!" onClick={onTurnOff} {...pressOnce}>
        Turn off
      </Button>
    </p>
  );
}
