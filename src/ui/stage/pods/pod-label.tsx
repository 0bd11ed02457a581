import { keyOf } from '#engine/api/object'
import { formatCount } from '../../base/words'
import type { PodUse } from '../../kinds/load/usage'
import { containerViews } from '../../kinds/pod/container-view'
import { randomSuffix, shortImages, shortPodName } from '../../kinds/pod/names'
import { isOwnerless } from '../../kinds/workloads/hues'
import { cubeOf, lookNameOf, MARK_LOOKS, STATE_LOOKS } from '../../marks/looks'
import type { CubeLook } from '../../marks/pod-cube'
import type { CellSize } from '../layout/cell-grid'
import { CellLabel } from './cell-label'
import type { ShownPod } from './pod-index'
import type { PodLoad } from './pod-status'
import { isNew, isOld, statusOf } from './pod-status'

/** Returns the notes for a pod's tooltip, such as its restarts, because its cell has room for only one status. */
function marksOf(entry: ShownPod): readonly string[] {
  const { pod, view, revision, mark } = entry
  return [
    view.stillRuns && STATE_LOOKS['still-runs'].word,
    view.warning?.texts[0],
    mark === 'replaced' && mark,
    isOld(entry) && MARK_LOOKS.old.word,
    isOwnerless(pod) && MARK_LOOKS.ownerless.word,
    revision?.text.startsWith('rev') && revision.text,
    view.restarts > 0 && formatCount(view.restarts, 'restart'),
  ].filter((text) => typeof text === 'string')
}

export function podTitle(entry: ShownPod): string {
  const { pod, view } = entry
  const state = `${view.word}${view.reported ? '.' : ':'} ${view.sentence}`
  return [keyOf(pod), state, [shortImages(pod), ...marksOf(entry)].join(', ')].join('\n')
}

/** Returns the attributes of a pod's element. `data-state` is the API's state, `data-look` the drawn one. */
export function podAttributes(entry: ShownPod, use?: PodUse, queue?: number) {
  const { pod, view, hue, revision } = entry
  const { name, namespace } = pod.metadata
  const node = pod.spec?.nodeName ?? ''
  const { state, word } = view.reported ?? view
  const facts = [view.reported && 'off', view.word, use?.isThrottled && 'throttled', view.waitsFor]
  facts.push(...marksOf(entry))
  if (queue) facts.push(`${formatCount(queue, 'request')} waiting`)
  return {
    'aria-description': [`Pod ${name}`, ...facts, node && `on ${node}`].filter(Boolean).join(', '),
    'data-testid': 'pod',
    'data-object': `Pod/${name}`,
    'data-name': name,
    'data-namespace': namespace,
    'data-node': node,
    'data-state': state,
    'data-word': word,
    'data-ready': state === 'ready',
    'data-look': lookNameOf(view),
    'data-warning': view.warning?.type,
    'data-hue': hue,
    'data-revision': revision?.text,
    'data-new': isNew(entry) || undefined,
    'data-replaced': entry.mark === 'replaced' || undefined,
    'data-throttled': use?.isThrottled || undefined,
    'data-queue': queue,
    'data-blocked': view.isBlocked || undefined,
  }
}

interface Props {
  readonly entry: ShownPod
  readonly size: CellSize
  /** The cell's size in pixels. */
  readonly width: number
  readonly height: number
  /** True if the stage names the pod's workload elsewhere, so that the cell can show only the pod's suffix. */
  readonly isOwnerKnown?: boolean
  /** Comes before the name, such as `dev/`. */
  readonly prefix?: string
  readonly load?: PodLoad
}

/** The content of a pod's cell. */
export function PodLabel({ entry, isOwnerKnown, prefix = '', load, ...cell }: Props) {
  const suffix = isOwnerKnown ? randomSuffix(entry.pod) : undefined
  return (
    <CellLabel
      {...cell}
      cubes={cell.size === 'cube' ? [cubeOf(entry.view, isOld(entry))] : cubesOf(entry)}
      name={suffix ?? prefix + shortPodName(entry.pod)}
      nameStart={suffix ? entry.pod.metadata.name.slice(0, -suffix.length) : undefined}
      status={statusOf(entry, load)}
    />
  )
}

/** Returns a cube icon for each main container and sidecar. A ready container looks ready even if its pod isn't. */
function cubesOf(entry: ShownPod): readonly CubeLook[] {
  const { pod, view } = entry
  const cube = cubeOf(view, isOld(entry))
  if (pod.spec.containers.length === 1 && !pod.spec.initContainers) return [cube]
  const isMixed = cube === 'starting' || cube === 'failing'
  return containerViews(pod)
    .filter(({ role }) => role === 'main' || role === 'sidecar')
    .map(({ ready }) => (ready && isMixed ? cubeOf({ state: 'ready' }, isOld(entry)) : cube))
}
