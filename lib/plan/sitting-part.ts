// What the sitting for an interview tomorrow is made of. `from` is the length of the shortest sitting that has a part,
// and `needs` has the keys of the unread passages that must come before it.

type Needy = { readonly needs: readonly string[] };
type From = { readonly from: number };

/** A sitting that is shorter than `from` never takes a detour, even if it has the minutes. */
type SittingPassage = From & { readonly anchor: string; readonly minutes: number; readonly isDetour: boolean };

export type SittingPart =
  | {
      readonly kind: 'lesson';
      readonly lesson: string;
      readonly passages: readonly SittingPassage[];
    }
  | (From & Needy & { readonly kind: 'answer' | 'template'; readonly question: string })
  | (From & Needy & { readonly kind: 'mock' | 'break' })
  | (From & {
      readonly kind: 'quiz';
      readonly questions: readonly (Needy & { readonly id: string; readonly minutes: number })[];
    });
