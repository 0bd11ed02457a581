import './pod-cell.css'
import '../load/load.css'
import { memo } from 'react'
import type { LabTimer } from '../../kinds/kind'
import { usePodQueue } from '../../kinds/load/bottlenecks'
import { isHighUse, leadingUse, podUseOf, type ResourceUse } from '../../kinds/load/usage'
import { useNamespacePrefix } from '../../kinds/objects/name-index'
import { nameParts } from '../../kinds/pod/names'
import { useCountdown } from '../../marks/timer-hooks'
import { UsageBar } from '../../marks/usage-bar'
import type { Sample } from '../../session/objects/metrics-query'
import { useSession } from '../../session/owners/contexts'
import { useAll } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { usageTitle } from '../load/pod-usage'
import { usePodRate } from '../requests/pod-rate'
import { StageItem } from '../stage-item'
import { placedAt } from '../surface/placement'
import type { Cell } from './cell-allocator'
import { Detail } from './detail'
import { PodDetail, podDetailLines } from './pod-detail'
import { PodLabel, podAttributes, podTitle } from './pod-label'

interface Props {
  readonly cell: Cell
  /**
   * The detail factor: how many times smaller the content is drawn, so that more fits. 1 below the
   * detail zoom level.
   */
  readonly detail: number
  /** The pod's next deadline from the lab, used if the API shows no countdown. */
  readonly timer?: LabTimer
  /** The pod's latest metrics. Undefined if there are none, or if the stage has too many pods. */
  readonly sample?: Sample
  /** True if the stage names the pod's workload elsewhere, so that the cell can show only the pod's suffix. */
  readonly isOwnerKnown: boolean
  readonly showsRate: boolean
}

/**
 * Returns the subject that a pod cell selects. Strips the `@machine` suffix from the key of a pod
 * that exists only on a machine.
 */
export function podSubject(key: string): Subject {
  const end = key.indexOf('@')
  return { kind: 'pod', key: end < 0 ? key : key.slice(0, end) }
}

/**
 * The cell of a single pod. The DOM element is reused when the pod is bound, so that it slides from
 * the waiting area to its node.
 */
export const PodCell = memo(function PodCell(props: Props) {
  const { cell, detail, timer, sample, isOwnerKnown, showsRate } = props
  const entry = cell.pods[0]!
  const { pod, view, matchesFilter, mismatch } = entry
  const rate = usePodRate(showsRate ? entry.key : undefined)
  const evictedIn = useCountdown(timer?.id.startsWith('toleration ') ? timer.endMicros : undefined)
  const hidesCause = spoilersStore.use(hidesExplanations)
  const queue = usePodQueue(entry.key)
  const prefix = useNamespacePrefix(pod.metadata.namespace, pod.metadata.name, nameParts(pod).head)
  const { size } = cell
  const use = view.state === 'off' ? undefined : podUseOf(pod, sample)
  const leading = use && leadingUse(use)
  return (
    <StageItem
      subject={podSubject(entry.key)}
      {...podAttributes(entry, use, queue)}
      title={podTitle(entry) + usageTitle(use)}
      data-size={size}
      data-detail={detail > 1 || undefined}
      data-dim={!matchesFilter || undefined}
      data-truth={mismatch}
      className="placed pod-cell"
      style={placedAt(cell.rect, cell.scale)}
    >
      {detail > 1 ? (
        <Detail maxFactor={detail} available={cell.rect} lines={podDetailLines(entry)}>
          <PodDetail entry={entry} />
        </Detail>
      ) : (
        <PodLabel
          entry={entry}
          size={size}
          width={cell.rect.width / cell.scale}
          height={cell.rect.height / cell.scale}
          isOwnerKnown={isOwnerKnown}
          prefix={prefix}
          load={{ evictedIn, queue, hidesCause, note: rate, isThrottled: use?.isThrottled }}
        />
      )}
      {leading && <PodUsageBar owner={entry.owner} use={leading} />}
    </StageItem>
  )
}, sameProps)

/** Shows a pod's usage only where it has consequences: under an autoscaler, or if it is high. */
function PodUsageBar({ owner, use }: { readonly owner: string; readonly use: ResourceUse }) {
  const isAutoscaled = useAll(useSession().cluster.horizontalPodAutoscalers).some(
    ({ metadata, spec }) => `${metadata.namespace}/${spec?.scaleTargetRef.name}` === owner,
  )
  return isAutoscaled || isHighUse(use) ? <UsageBar use={use} /> : null
}

function sameProps(a: Props, b: Props): boolean {
  return (
    a.detail === b.detail &&
    a.isOwnerKnown === b.isOwnerKnown &&
    a.showsRate === b.showsRate &&
    a.timer === b.timer &&
    a.sample === b.sample &&
    a.cell.pods[0] === b.cell.pods[0] &&
    a.cell.size === b.cell.size &&
    a.cell.scale === b.cell.scale &&
    a.cell.rect.x === b.cell.rect.x &&
    a.cell.rect.y === b.cell.rect.y &&
    a.cell.rect.width === b.cell.rect.width &&
    a.cell.rect.height === b.cell.rect.height
  )
}
