import './workloads.css'
import { Hourglass, Layers, RotateCw, X } from 'lucide-react'
import { memo, useMemo } from 'react'
import { keyOf } from '../../../api/object'
import { deployment } from '../../kinds/deployment'
import { isSystemNamespace } from '../../kinds/system-namespaces'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { useUi } from '../../session/ui-state'
import { useView } from '../../session/view-settings'
import { podTroubles, type Trouble } from '../pods/pod-troubles'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { byAge } from '../stage-model'
import { Magnified } from './magnified'

/** The row of Deployment chips, newest first, each with its ready and desired replica counts. */
export const WorkloadsCard = memo(function WorkloadsCard() {
  const { cluster } = useSession()
  const showSystem = useView(({ showSystem }) => showSystem)
  const openMenu = useUi((state) => state.openMenu)
  const source = useMemo(() => {
    const troubles = podTroubles(cluster.pods)
    return derive([cluster.deployments, troubles], () =>
      cluster.deployments
        .all()
        .filter((d) => showSystem || !isSystemNamespace(d.metadata.namespace))
        .sort((a, b) => byAge(b, a))
        .map((d) => ({
          objectKey: keyOf(d),
          name: d.metadata.name,
          desired: deployment.progress(d).desired,
          ready: deployment.progress(d).done,
          trouble: troubles.get().owners[keyOf(d)],
        })),
    )
  }, [cluster, showSystem])
  const { layout } = useStageContext()
  const all = useValue(source)
  const visibleCount = countFittingChips(all, layout.workloads.width / layout.magnification)
  const rest = all.slice(visibleCount)
  return (
    <Magnified rect={layout.workloads}>
      <div className="workloads">
        {all.slice(0, visibleCount).map((workload) => (
          <Workload key={workload.objectKey} {...workload} />
        ))}
        {rest.length > 0 && (
          <button
            type="button"
            className="workload nopan text-muted"
            title={rest.map(labelOf).join(', ')}
            aria-haspopup="menu"
            aria-label={`${rest.length} more Deployments`}
            data-testid="more-deployments"
            onClick={({ currentTarget }) => {
              const { left, bottom } = currentTarget.getBoundingClientRect()
              const choices = rest.map((workload) => ({
                subject: { kind: 'deployment', key: workload.objectKey } as const,
                label: labelOf(workload),
              }))
              openMenu({ choices, x: left, y: bottom, opener: currentTarget })
            }}
          >
            +{rest.length}
          </button>
        )}
      </div>
    </Magnified>
  )
})

function labelOf({ name, ...rest }: WorkloadProps): string {
  return `${name} ${countText(rest)}`
}

/**
 * Formats ready and desired replicas as `2/3`. Appends "update stuck" if enough replicas are ready
 * but some pods are in trouble, as in a failing rollout.
 */
function countText({ ready, desired, trouble }: Omit<WorkloadProps, 'objectKey' | 'name'>): string {
  return `${ready}/${desired}${trouble && ready >= desired ? ', update stuck' : ''}`
}

const CHIP_BASE = 50
const CHIP_PER_CHAR = 7.2
const CHIP_CHARS_MAX = 14
const MORE_WIDTH = 44
const ONE_WIDTH_MIN = 130

/**
 * Returns how many Deployment chips fit in `width`, leaving space for the "+N" button. The first
 * chip may shrink to fit.
 */
function countFittingChips(all: readonly WorkloadProps[], width: number): number {
  let left = width - MORE_WIDTH
  let count = 0
  for (const { name, ...rest } of all) {
    const chars = Math.min(name.length, CHIP_CHARS_MAX) + countText(rest).length
    left -= CHIP_BASE + CHIP_PER_CHAR * chars
    if (left < 0) break
    count += 1
  }
  return width >= ONE_WIDTH_MIN ? Math.max(1, count) : count
}

interface WorkloadProps {
  /** The Deployment, as `namespace/name`. */
  readonly objectKey: string
  readonly name: string
  readonly desired: number
  readonly ready: number
  /** The most severe problem among the Deployment's pods. Undefined if they have none. */
  readonly trouble?: Trouble
}

const TROUBLES = {
  failing: { icon: RotateCw, tone: 'tone-red', text: 'pods keep failing' },
  failed: { icon: X, tone: 'tone-red', text: 'pods have failed' },
  waiting: { icon: Hourglass, tone: 'tone-amber', text: 'pods pending' },
} as const

function Workload({ objectKey, name, desired, ready, trouble }: WorkloadProps) {
  const subject = { kind: 'deployment', key: objectKey } as const
  const healthy = { icon: Layers, tone: ready >= desired ? 'tone-green' : 'tone-blue', text: '' }
  const { icon: Icon, tone, text } = trouble ? TROUBLES[trouble] : healthy
  const reason = text && `, ${text}`
  return (
    <StageItem
      subject={subject}
      className={`workload ${tone}`}
      aria-label={`Deployment ${name}, ${ready} of ${desired} ready${reason}`}
      title={`Deployment ${objectKey}: ${ready} of ${desired} replicas ready${reason}`}
      data-testid="deployment"
      data-name={name}
      data-wanted={desired}
      data-ready={ready}
    >
      <Icon size={13} aria-hidden />
      <span className="max-w-28 truncate">{name}</span>
      <span className="tabular-nums">{countText({ ready, desired, trouble })}</span>
    </StageItem>
  )
}
