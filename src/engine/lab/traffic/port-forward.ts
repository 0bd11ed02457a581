/** A local port of the user's `kubectl port-forward`. */
export interface PortForward {
  readonly localPort: number
  readonly podPort: number
  /** As `namespace/name`. */
  readonly pod: string
  /** A StatefulSet's next pod has the same name, but doesn't get the forward. */
  readonly podUid: string
}

/** A forward that kubectl gave up, and not one that the user stopped. */
export interface LostForward extends PortForward {
  readonly reason: 'podEnded' | 'refused' | 'disconnected'
}

export function lostForwardText({ reason, podPort }: LostForward): string {
  if (reason === 'podEnded') return 'Your port-forward ended with its pod.'
  return reason === 'refused'
    ? `Your port-forward ended, because nothing listened on port ${podPort} of its pod.`
    : 'Your port-forward ended, because it lost the connection to its pod.'
}
