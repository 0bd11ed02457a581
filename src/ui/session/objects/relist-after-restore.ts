import type { Transport } from '#engine/client/transport'
import type { LabState } from '#engine/lab/state'

interface LabSource {
  get(): Pick<LabState, 'etcd'> | undefined
  subscribe(listener: () => void): unknown
}

/**
 * Wraps a transport so that, once etcd has been restored, every watch that ends counts as expired.
 * A restore can take the revision backwards. A watch that resumed from a future revision would then
 * receive nothing, and the page would show objects that no longer exist.
 */
export function relistAfterRestore(transport: Transport, lab: LabSource): Transport {
  let lastIndex = 0
  let lastTerm = 0
  let wasRestored = false
  lab.subscribe(() => {
    const members = lab.get()?.etcd ?? []
    const leader = members.find(({ role, nonVoter }) => role === 'leader' && !nonVoter)
    if (!leader) return
    // A restored log starts again at its first index. A deposed leader is only a little behind.
    wasRestored ||= leader.commitIndex < lastIndex / 2
    // An empty database fills quickly, but within one term a commit index never decreases.
    wasRestored ||= leader.term === lastTerm && leader.commitIndex < lastIndex
    lastIndex = leader.commitIndex
    lastTerm = leader.term
  })
  return {
    send: (request, signal) => transport.send(request, signal),
    connect: (request, onFrame) => transport.connect(request, onFrame),
    watch: (request, sink) =>
      transport.watch(request, {
        ...sink,
        onClose: (end) => sink.onClose(wasRestored ? { ...end, status: 410 } : end),
      }),
  }
}
