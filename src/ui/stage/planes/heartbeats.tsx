import './planes.css'
import { memo } from 'react'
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
import { useValue } from '../../session/sources/hooks'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { heartbeatPath, railOf } from '../layout/heartbeat-path'
import { roundedPath } from '../layout/polyline'
import { SMALL_WORKERS_MAX } from '../layout/stage-plan'
import { useStageContext } from '../stage-context'

/** Derives whether heartbeats are stored and which are overdue. Undefined for a real cluster or hidden explanations. */
const heartbeatFactsOf = perSession(({ page, lab }) =>
  derive<HeartbeatFacts | undefined>([lab, spoilersStore(page)], () => {
    const state = lab.get()
    if (!state || state.isInferred || hidesExplanations(spoilersOf(page))) return undefined
    const overdue = state.deadlines?.filter(({ type }) => type === 'nodeNotReady') ?? []
    return { isStored: storesHeartbeats(state), overdue: overdue.map(({ machine }) => machine) }
  }),
)

export function useHeartbeat(of: MachineFacts | undefined): Heartbeat | undefined {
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
  // On a phone, the workload cards lie where the heartbeat lines would run.
  if (!layout.tiers && !layout.rows && !layout.wantsLabel) return null
  // A layout that is reduced to a focus has the lines only if it highlights the kubelets and shows the masters.
  const hasKubelets = layout.tiers?.some(({ named }) => named.includes('kubelet'))
  if (layout.tiers && !(hasKubelets && model.masters.length > 0)) return null
  return (
    <svg className="placed heartbeats" width={layout.width} height={layout.height} aria-hidden>
      {model.workers.map((id) => (
        <HeartbeatLine key={id} id={id} />
      ))}
    </svg>
  )
}

/** Each line begins in the middle of the control plane, because a heartbeat goes to any API server. */
const HeartbeatLine = memo(function HeartbeatLine({ id }: { readonly id: string }) {
  const { layout } = useStageContext()
  const state = useHeartbeat(useMachine(id))
  const card = layout.machines.get(id)
  if (!state || !card) return null
  const { control, workerGrid } = layout
  const x = (Math.min(...workerGrid.lefts) + Math.max(...workerGrid.lefts) + card.width) / 2
  const start = [control.y + control.height, railOf(layout)].map((y) => ({ x, y }))
  return (
    <g data-testid="heartbeat" data-name={id} data-state={state}>
      <title>The heartbeat of {id}: its kubelet renews a Lease.</title>
      <path d={roundedPath([...start, ...heartbeatPath(layout, card).toReversed()])} />
    </g>
  )
})
