import { useMemo, useSyncExternalStore } from 'react'
import { isDown } from '#engine/lab/diagnosis/alarms'
import { kindOf } from '../../kinds/built-in-kinds'
import { diagnosisOf, entryFor } from '../../kinds/cluster/diagnosis'
import { viewsOf } from '../../kinds/cluster/views'
import { type CardState, workloadState } from '../../kinds/graph/card-state'
import type { WorkloadRow } from '../../kinds/graph/graph'
import { graphOf } from '../../kinds/graph/source'
import { offMachinesOf, offView } from '../../kinds/pod/off'
import { podView } from '../../kinds/pod/state'
import { replicasOf } from '../../kinds/workloads/sockets'
import { useSession } from '../../session/owners/contexts'
import { perSession } from '../../session/owners/stores'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { requestCounts } from '../requests/flow-context'
import type { ObjectCard } from './app-map'
import { useLiveObject } from './card-parts'
import { type MapTrouble, requiredCalls, sufferingIn, TROUBLE_WORDS, unresolvedIn } from './trouble'

const NO_ROWS: readonly WorkloadRow[] = []

const failedCallsOf = perSession((session) => {
  const { declared, workloadOfPod } = graphOf(session)
  const counts = requestCounts(session)
  const required = deriveAsIs([declared], () => requiredCalls(declared.get().edges))
  return derive([counts, required], () => ({
    suffering: sufferingIn(counts.get(), required.get(), workloadOfPod),
    unresolved: unresolvedIn(counts.get(), workloadOfPod),
  }))
})

/** Returns what a workload's card shows. `object` is undefined unless it is in the cluster. */
export function useWorkload({ id, node, title, problem }: ObjectCard) {
  const session = useSession()
  const source = graphOf(session).rows
  const rows = useSyncExternalStore(source.subscribe, () => source.get()[id] ?? NO_ROWS)
  const object = useLiveObject(id)
  const live = useValue(
    useMemo(() => {
      const { pods } = session.cluster
      const off = offMachinesOf(session)
      const failedCalls = failedCallsOf(session)
      const diagnosis = diagnosisOf(session)
      const { nodeReady } = viewsOf(session)
      return derive([pods, off, nodeReady, failedCalls, diagnosis], () => {
        if (!object) return undefined
        const views = rows
          .flatMap((row) => row.pods.flatMap((key) => pods.get(key) ?? []))
          .filter(({ metadata }) => !metadata.deletionTimestamp)
          .map((pod) => {
            const view = podView(pod, { nodeReady: 'True' })
            const node = pod.spec?.nodeName ?? ''
            return { state: (off.get().includes(node) ? offView(view) : view).state, node }
          })
        const epochMs = session.lab.get()?.epochMs ?? 0
        const entry = entryFor(diagnosis.get(), object)
        const facts = { entry, podCount: views.length, epochMs, nodeReady: nodeReady.get() }
        const { suffering, unresolved } = failedCalls.get()
        const trouble: MapTrouble | false =
          (isDown(entry) && 'down') ||
          (suffering.includes(id) && 'suffering') ||
          // The diagnosis has no entry while the page hides explanations, and then a failed lookup is hidden too.
          (entry !== undefined && unresolved.includes(id) && 'unresolved')
        return {
          state: workloadState(object, facts),
          trouble: trouble || undefined,
          onlyPod: views.length === 1 ? views[0] : undefined,
        }
      })
    }, [session, id, object, rows]),
  )
  const ownState: CardState = live?.state ?? { text: node.note ?? 'not applied', tone: 'grey' }
  const state: CardState = problem ? { text: problem.brief, tone: 'red' } : ownState
  const { trouble, onlyPod } = live ?? {}
  const label = [`${node.kind} ${title}`, trouble && TROUBLE_WORDS[trouble], state.text]
  const replicas = object && replicasOf(object, kindOf(object).progress?.(object))
  return {
    object,
    replicas,
    rows,
    state,
    trouble,
    onlyPod,
    label: label.filter(Boolean).join(', '),
  }
}
