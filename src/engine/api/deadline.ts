/** A running timer, as its component describes it. */
export interface TimerSetting {
  /** The field that set it, with its value: `periodSeconds: 60`. */
  readonly setting: string
  /** When it runs out. Undefined for a hook, which takes as long as its program does. */
  readonly at?: number | undefined
}

/**
 * A time at which a component will act, read from that component's memory. No API object states it,
 * because it depends on flags and on when the component started. Times are virtual microseconds.
 */
export type Deadline = {
  /** The machine that the event concerns. For `leaseExpiry`, that of the Lease's last holder. */
  readonly machine: string
  /** When the wait began. */
  readonly since: number
  readonly at: number
} & (
  | { readonly type: 'nodeNotReady' | 'nodeTaint' }
  /** `pod` is `namespace/name`. */
  | { readonly type: 'podEviction'; readonly pod: string }
  | { readonly type: 'pressureEnd'; readonly condition: string }
  /** Candidates poll the Lease, so one of them acquires it between `at` and `latest`. */
  | { readonly type: 'leaseExpiry'; readonly lease: string; readonly latest: number }
)
