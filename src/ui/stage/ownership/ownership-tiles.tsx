import { formatCount } from '../../base/words'
import type { Tone } from '../../kinds/kind'
import { BY_SEVERITY, type PodState } from '../../kinds/pod/state'
import { KindIcon } from '../../marks/kind-icon'
import { podToneClass } from '../../marks/pod-icon'
import { stateWords } from '../../marks/state-words'
import { ToneIcon } from '../../marks/tone-icon'
import type { Tile } from '../tiles/tile'
import type { OwnerTree } from './owner-trees'

const podTone = (state: PodState) => podToneClass[state].replace('tone-', '') as Tone

/** Builds one overview tile per workload, with a short status and its pods counted by state. */
export function ownershipTiles(trees: readonly OwnerTree[]): readonly Tile[] {
  return trees.map(({ id, root, pods }) => {
    const { subject, icon, kind, name, namespace, tone, statusText } = root
    const total = pods.reduce((sum, { count }) => sum + count, 0)
    const healthy = pods.filter(({ state }) => state === 'ready' || state === 'succeeded')
    const ready = healthy.reduce((sum, { count }) => sum + count, 0)
    return {
      id,
      subject,
      kind,
      name,
      namespace,
      tone,
      icon: <KindIcon name={icon} size={14} />,
      count: `${ready}/${total}`,
      word: statusText,
      parts: pods.map(({ state, count }) => ({
        state: stateWords[state],
        tone: podTone(state),
        count,
      })),
    }
  })
}

/**
 * The summary line above the ownership tiles: the number of workloads, and the number of pods in
 * each state.
 */
export function OwnershipSummary({ trees }: { readonly trees: readonly OwnerTree[] }) {
  const counts = new Map<PodState, number>()
  for (const { state, count } of trees.flatMap(({ pods }) => pods)) {
    counts.set(state, (counts.get(state) ?? 0) + count)
  }
  const workloads = trees.filter(({ root }) => root.subject).length
  const pods = [...counts.values()].reduce((sum, count) => sum + count, 0)
  return (
    <>
      <b>{formatCount(workloads, 'workload')}</b>
      <b>{formatCount(pods, 'pod')}</b>
      {BY_SEVERITY.filter((state) => counts.has(state)).map((state) => (
        <span key={state}>
          <ToneIcon tone={podTone(state)} size={13} /> {counts.get(state)} {stateWords[state]}
        </span>
      ))}
    </>
  )
}
