/** The mistakes that have a usual repair, and `other` for the rest. */
export type BugCause =
  | `${'blind' | 'checked' | 'early' | 'failed' | 'skipped'}-release`
  | `${'same' | 'shared'}-owner`
  | `${'no' | 'late' | 'refused' | 'short' | 'stray' | 'removed'}-expiry`
  | `${'blind' | 'late' | 'endless'}-renewal`
  | `${'late' | 'clock' | 'forgotten'}-token`
  | `ignored-${'reply' | 'error' | 'timeout'}`
  | `${'dropped' | 'refused'}-options`
  | 'missing-script'
  | 'shared-state'
  | 'no-lock'
  | 'skipped-lock'
  | 'endless-call'
  | 'look-then-set'
  | 'not-awaited'
  | 'takeover'
  | 'clocks'
  | 'wrong-unit'
  | 'other';
