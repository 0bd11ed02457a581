import type { DaemonSet } from '#engine/api/generated/apps-v1'
import { formatCount, pluralize } from '../../base/words'
import { equalityRow } from '../cluster/comparison'
import type { Kind, Status } from '../kind'

export const daemonSet = {
  status: statusOf,
  next(set) {
    const { desired, current, updated, available } = countsOf(set)
    const missing = desired - current
    if (missing > 0)
      return [`The DaemonSet controller creates ${formatCount(missing, 'more pod')}.`]
    if (updated < desired && !isOnDelete(set)) {
      return ['The DaemonSet controller replaces the next pod with the latest template.']
    }
    const unavailable = desired - available
    if (unavailable > 0)
      return [
        `${formatCount(unavailable, 'pod')} still ${pluralize(unavailable, 'has')} to become available.`,
      ]
    return updated < desired
      ? ['Pods keep their template until you delete them. New ones get the latest.']
      : []
  },
  comparison(set) {
    const { desired, current, ready, updated, available, misplaced } = countsOf(set)
    return [
      equalityRow('On nodes', desired, current),
      isOnDelete(set)
        ? { label: 'Up to date', desired: 'OnDelete', observed: String(updated) }
        : equalityRow('Up to date', desired, updated),
      equalityRow('Ready', desired, ready),
      equalityRow('Available', desired, available),
      equalityRow('On wrong nodes', 0, misplaced),
    ]
  },
  progress({ status }) {
    const { numberReady: done = 0, desiredNumberScheduled: desired = 0 } = status ?? {}
    return { done, desired, label: 'ready' }
  },
  template: ({ spec }) => spec?.template,
  details: ({ spec }) => ({
    title: 'Strategy',
    facts: [{ label: 'Type', text: spec?.updateStrategy?.type ?? 'RollingUpdate' }],
  }),
} satisfies Kind<DaemonSet>

function isOnDelete({ spec }: DaemonSet): boolean {
  return spec?.updateStrategy?.type === 'OnDelete'
}

function countsOf({ status }: DaemonSet) {
  return {
    desired: status?.desiredNumberScheduled ?? 0,
    current: status?.currentNumberScheduled ?? 0,
    ready: status?.numberReady ?? 0,
    updated: status?.updatedNumberScheduled ?? 0,
    available: status?.numberAvailable ?? 0,
    misplaced: status?.numberMisscheduled ?? 0,
  }
}

function statusOf(set: DaemonSet): Status {
  const { desired, current, ready, updated, misplaced } = countsOf(set)
  const misplacedText =
    misplaced > 0 ? ` ${formatCount(misplaced, 'pod')} on nodes that need none.` : ''
  if (desired === 0) {
    const sentence = `No node matches it.${misplacedText}`
    return { tone: 'grey', word: 'No nodes', sentence, brief: 'no node matches' }
  }
  const nodes = formatCount(desired, 'node')
  if (current < desired) {
    const brief = `creating pods, on ${current} of ${nodes}`
    const sentence = `Creating pods. It runs on ${current} of ${nodes}.${misplacedText}`
    return { tone: 'blue', word: 'Progressing', sentence, brief }
  }
  const onDelete = isOnDelete(set)
  if (updated < desired && !onDelete) {
    const sentence = `Rolling out. ${updated} of ${formatCount(desired, 'pod')} ${pluralize(desired, 'has')} the latest template.`
    const brief = `rolling out, ${updated} of ${desired} updated`
    return { tone: 'blue', word: 'Updating', sentence, brief }
  }
  if (ready < desired) {
    const sentence = `${ready} of ${formatCount(desired, 'pod')} ${pluralize(desired, 'is')} ready.`
    return { tone: 'blue', word: 'Not ready', sentence, brief: `ready on ${ready} of ${nodes}` }
  }
  const old = desired - updated
  const onDeleteText =
    old > 0
      ? ` ${formatCount(old, 'pod')} ${pluralize(old, 'has')} the old template until you delete ${old === 1 ? 'it' : 'them'} (OnDelete).`
      : ''
  const each = desired === 1 ? 'its node' : `each of ${nodes}`
  return {
    tone: 'green',
    word: 'Ready',
    sentence: `A pod is ready on ${each}.${onDeleteText}${misplacedText}`,
    brief: `ready on ${desired === 1 ? '' : 'all '}${nodes}${old > 0 ? `, ${updated} updated` : ''}`,
  }
}
