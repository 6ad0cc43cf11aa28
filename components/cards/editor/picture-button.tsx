// Opens the file chooser for a picture.
import { type ReactNode, useRef } from 'react';
import { Button } from '#components/ui/button.tsx';

type Props = { readonly to: 'question' | 'answer'; readonly add: (files: readonly File[]) => void };

export function PictureButton({ to, add }: Props): ReactNode {
  const chooser = useRef<HTMLInputElement>(null);
  function take({ target }: { target: HTMLInputElement }): void {
    add([...(target.files ?? [])]);
    // Otherwise the same file could not be chosen again.
    target.value = '';
  }
  return (
    <>
      <Button variant="plain" size="small" className="px-0!" onClick={() => chooser.current?.click()}>
        Add a picture<span className="sr-only"> to the {to}</span>
      </Button>
      <input
        ref={chooser}
        type="file"
        accept="image/png,image/jpeg,image/gif,image/webp,image/avif"
        multiple
        hidden
        onChange={take}
      />
    </>
  );
}
