import type { Lease } from '#engine/api/generated/coordination-v1'
import { clockText, durationText, microsOf } from '../../base/time'
import type { Detail, Kind, RelatedObjects, Status } from '../kind'
import { leaseMachine } from '../machine/lease-holder'

export const lease = {
  status: statusOf,
  details(object, epochMs) {
    const { metadata, spec } = object
    // Other holders, such as API servers and operators, have identities that name no machine.
    const namesHost =
      metadata.namespace === 'kube-node-lease' || spec?.holderIdentity?.includes('_')
    const machine = namesHost ? leaseMachine(object) : undefined
    const when = (timestamp: string | undefined) => {
      const micros = microsOf(timestamp, epochMs)
      return micros === undefined ? 'unknown' : clockText(micros, 0)
    }
    const onMachine: readonly Detail[] = machine
      ? [{ label: 'Host', text: machine, subject: { kind: 'machine', key: machine } }]
      : []
    return {
      title: 'Holder',
      facts: [
        { label: 'Holder', text: spec?.holderIdentity || 'none' },
        ...onMachine,
        { label: 'Acquired', text: when(spec?.acquireTime) },
        { label: 'Renewed', text: when(spec?.renewTime) },
        { label: 'Duration', text: `${spec?.leaseDurationSeconds ?? '–'} s after each renewal` },
        { label: 'Leader transitions', text: String(spec?.leaseTransitions ?? 0) },
      ],
    }
  },
} satisfies Kind<Lease>

function statusOf({ spec }: Lease, { now, epochMs }: RelatedObjects): Status {
  const { holderIdentity, renewTime, leaseDurationSeconds } = spec ?? {}
  if (!holderIdentity) return { tone: 'grey', word: 'Free', sentence: 'It has no holder.' }
  const renewed = microsOf(renewTime, epochMs)
  if (renewed === undefined || leaseDurationSeconds === undefined) {
    return { tone: 'blue', word: 'Held', sentence: `Held by ${holderIdentity}.` }
  }
  const end = renewed + leaseDurationSeconds * 1_000_000
  const since = `Last renewed ${durationText(now - renewed)} ago.`
  return end < now
    ? {
        tone: 'amber',
        word: 'Expired',
        sentence: `${holderIdentity} held it until ${clockText(end, 0)}. ${since}`,
      }
    : {
        tone: 'green',
        word: 'Held',
        sentence: `Held by ${holderIdentity} until ${clockText(end, 0)}. ${since}`,
      }
}
