import './planes.css'
import { HeartCrack } from 'lucide-react'
import { memo } from 'react'
import { centre } from '../../base/rect'
import { durationText, SECOND } from '../../base/time'
import {
  type Heartbeat,
  type HeartbeatFacts,
  heartbeatOf,
  storesHeartbeats,
} from '../../kinds/machine/heartbeat'
import { type MachineFacts, useMachine } from '../../marks/machine-hooks'
import { useSession } from '../../session/owners/contexts'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { useDerived, useValue } from '../../session/sources/hooks'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { BELOW_CONTROL, heartbeatPath } from '../layout/heartbeat-path'
import { roundedPath } from '../layout/polyline'
import { SMALL_WORKERS_MAX } from '../layout/stage-plan'
import { useStageContext } from '../stage-context'

/** Undefined for a real cluster, and while the page hides explanations. */
const heartbeatFactsOf = perSession(({ page, lab }) =>
  derive<HeartbeatFacts | undefined>([lab, spoilersStore(page)], () => {
    const state = lab.get()
    if (!state || state.isInferred || hidesExplanations(spoilersOf(page))) return undefined
    const overdue = state.deadlines?.filter(({ type }) => type === 'nodeNotReady') ?? []
    return { isStored: storesHeartbeats(state), overdue: overdue.map(({ machine }) => machine) }
  }),
)

function useHeartbeat(of: MachineFacts | undefined): Heartbeat | undefined {
  const facts = useValue(heartbeatFactsOf(useSession()))
  return of && heartbeatOf(of.machine, of.view, facts)
}

/**
 * Draws a line from each worker of a small cluster up to the control plane. The lines are absent
 * while the page hides explanations, because they would either reveal a fault or deny it, and if
 * the masters are among the workers.
 */
export function HeartbeatLines() {
  const { model, layout } = useStageContext()
  if (spoilersStore.use(hidesExplanations) || model.workers.length > SMALL_WORKERS_MAX) return null
  if (model.workerMasters) return null
  // Under a focus, the lines belong to the kubelets, and need the masters' cards to end at.
  const hasKubelets = layout.tiers?.some(({ named }) => named.includes('kubelet'))
  if (layout.tiers && !(hasKubelets && model.masters.length > 0)) return null
  return (
    <svg className="heartbeats" width={layout.width} height={layout.height} aria-hidden>
      <HeartbeatRail />
      {model.workers.map((id) => (
        <HeartbeatLine key={id} id={id} />
      ))}
    </svg>
  )
}

/** Joins the lines, because a heartbeat goes to any API server, and not to the master above it. */
function HeartbeatRail() {
  const { model, layout } = useStageContext()
  const ends = model.workers.flatMap((id) => {
    const card = layout.machines.get(id)
    return card ? heartbeatPath(layout, card).at(-1)! : []
  })
  if (!ends[0]) return null
  const { y } = ends[0]
  const middle = centre(layout.control).x
  const xs = [middle, ...ends.map(({ x }) => x)]
  return (
    <g>
      <path d={`M${Math.min(...xs)} ${y}H${Math.max(...xs)}M${middle} ${y}v${-BELOW_CONTROL}`} />
    </g>
  )
}

const HeartbeatLine = memo(function HeartbeatLine({ id }: { readonly id: string }) {
  const { layout } = useStageContext()
  const state = useHeartbeat(useMachine(id))
  const card = layout.machines.get(id)
  if (!state || !card) return null
  const points = heartbeatPath(layout, card)
  // A line with corners shares its upper part with others, so only a straight one is drawn broken.
  const isDrawn = state !== 'stopped' || points.length === 2
  return (
    <g data-testid="heartbeat" data-name={id} data-state={state}>
      <title>The heartbeat of {id}: its kubelet renews a Lease.</title>
      {isDrawn && (
        <path
          d={roundedPath(points.toReversed())}
          pathLength={state === 'stopped' ? 10 : undefined}
        />
      )}
    </g>
  )
})

/** The label on a worker's top edge while its heartbeats don't arrive. */
export function HeartbeatLabel({ facts }: { readonly facts: MachineFacts }) {
  const state = useHeartbeat(facts)
  if (state === undefined || state === 'arriving') return null
  const isStopped = state === 'stopped'
  return (
    <span
      className={`chip ${isStopped ? 'tone-red' : 'tone-amber'}`}
      title={
        isStopped
          ? undefined
          : "The kubelet sends heartbeats, but the control plane can't store them."
      }
      data-testid="heartbeat-label"
    >
      <HeartCrack size={12} aria-hidden className="not-narrow" />
      <span>
        {isStopped ? 'no heartbeat' : 'heartbeats fail'}
        {isStopped && <LeaseAge id={facts.machine.id} />}
      </span>
    </span>
  )
}

/** The time since a Node's Lease was renewed. Empty if the page's copy may be out of date. */
function LeaseAge({ id }: { readonly id: string }) {
  const { lab, api, cluster } = useSession()
  return (
    <span className="not-narrow tabular-nums">
      {useDerived(
        () =>
          derive([lab, api, cluster.leases], () => {
            const state = lab.get()
            const renewTime = cluster.leases.get(`kube-node-lease/${id}`)?.spec?.renewTime
            if (!state || !renewTime || api.get().state !== 'answering') return ''
            const age = state.time - (Date.parse(renewTime) - state.epochMs) * 1000
            const unit = age < 600 * SECOND ? SECOND : 60 * SECOND
            return age < unit ? '' : ` for ${durationText(age - (age % unit))}`
          }),
        [lab, api, cluster, id],
      )}
    </span>
  )
}
