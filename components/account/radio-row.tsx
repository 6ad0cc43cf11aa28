import type { ComponentProps, ReactNode } from 'react';

type Props = ComponentProps<'input'> & { readonly label: string; readonly detail: string };

export function RadioRow({ label, detail, ...input }: Props): ReactNode {
  return (
    <label className="mt-2 flex cursor-pointer items-center gap-3 rounded-lg border border-(--shade) bg-sheet px-3.5 py-2 has-checked:border-accent has-checked:bg-accent-soft">
      <input type="radio" className="size-5 shrink-0 accent-accent" {...input} />
      <span>
        {label} <span className="block text-sm text-muted">{detail}</span>
      </span>
    </label>
  );
}
