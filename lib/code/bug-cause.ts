/** The mistakes that have a usual repair, and `other` where the run proves none of them. */
export type BugCause =
  | `${'blind' | 'checked' | 'early' | 'timed' | 'failed' | 'skipped'}-release`
  | `${'same' | 'shared'}-owner`
  | `${'no' | 'late' | 'refused' | 'short' | 'stray' | 'removed'}-expiry`
  | `${'blind' | 'late' | 'failed' | 'stopped' | 'endless'}-renewal`
  | `${'late' | 'clock' | 'forgotten'}-token`
  | `ignored-${'reply' | 'error' | 'timeout'}`
  | `${'dropped' | 'refused'}-options`
  | 'abandoned-wait'
  | 'missing-script'
  | 'shared-state'
  | 'no-lock'
  | 'skipped-lock'
  | 'unlocked-retry'
  | 'endless-call'
  | 'look-then-set'
  | 'not-awaited'
  | 'takeover'
  | 'clocks'
  | 'wrong-unit'
  | 'other';
