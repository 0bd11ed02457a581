// Collects what only the machines know about the user's pods, without affecting the run.
import type { ConfigMap, Pod, Secret } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { keyOf } from '../../api/object'
import { refusedEvictionsOn } from '../../control-plane/apiserver/handlers/refused-evictions'
import { holdingsOf, type Lookup } from '../../explain/references/config-holdings'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { LabState, PodFacts } from '../../lab/state'
import type { Kubelet } from '../../node/kubelet/kubelet'
import { type Shim, shimName } from '../../node/runtime/shim'
import type { Simulation } from '../../sim/simulation'
import { masterNames } from '../addresses'
import { newestMember } from '../etcd-members'
import { inspectConfiguration } from './pod-configuration'
import { programOf } from './programs'
import type { StoreView } from './store-view'

/** The stage draws more pods than this without words. */
const markedPodsMax = 300

/**
 * Whether a pod has an outdated value, keyed weakly by its token in the kubelet's watchlist. Each
 * comparison reads etcd and the runtime, so it is made once per change, not per published state.
 */
const oldValueCache = new WeakMap<object, boolean>()

interface Observed {
  readonly sim: Simulation
  readonly spec: ClusterSpec
  readonly readiness: { readonly store: StoreView }
}

/** Undefined if no pod has any. Call it after `physicalState`, which refreshes the store's view. */
export function podFacts(observed: Observed): LabState['podFacts'] {
  const [{ sim }, { store }] = [observed, observed.readiness]
  const refusals = currentRefusals(observed)
  const found: [string, PodFacts][] = []
  for (const machine of sim.machines) {
    const kubelet = programOf<Kubelet>(machine, 'kubelet')
    const shim = isReady(store.nodes.get(machine.id))
      ? undefined
      : programOf<Shim>(machine, shimName)
    if (!shim && refusals.size === 0 && kubelet?.watchlist.isEmpty !== false) continue
    const running = shim?.runningPodUids()
    for (const pod of store.podsOn(machine.id)) {
      const { uid = '', namespace } = pod.metadata
      if (namespace === 'kube-system' || found.length === markedPodsMax) continue
      const facts = {
        stillRuns: running?.has(uid) || undefined,
        failingProbe: kubelet && failingProbe(kubelet, uid),
        hasOldValue: (kubelet && hasOldValue(observed, kubelet, pod)) || undefined,
        refusingBudget: refusals.get(uid),
      }
      if (Object.values(facts).some(Boolean)) found.push([keyOf(pod), facts])
    }
  }
  return found.length > 0 ? Object.fromEntries(found) : undefined
}

/** Returns the name of the refusing budget by the pod's UID. */
function currentRefusals({ sim, spec }: Observed): ReadonlyMap<string, string> {
  const budgets = new Map<string, string>()
  for (const name of masterNames(spec)) {
    const master = sim.machine(name)
    for (const [uid, { budget, until }] of (master && refusedEvictionsOn(master)) ?? []) {
      if (until > sim.now) budgets.set(uid, budget)
    }
  }
  return budgets
}

/** A startup or liveness probe comes before a readiness probe, because it restarts the container. */
function failingProbe(kubelet: Kubelet, uid: string): PodFacts['failingProbe'] {
  const { failedProbes } = kubelet.watchlist
  if (!failedProbes.has(uid)) return undefined
  const failing = (kubelet.containerSummaries(uid) ?? [])
    .flatMap(({ probes }) => probes)
    .filter(({ streak, passing }) => streak > 0 && !passing)
  const probe = failing.find(({ type }) => type !== 'readiness') ?? failing[0]
  if (probe) return { type: probe.type, failures: probe.streak, threshold: probe.threshold }
  failedProbes.delete(uid)
  return undefined
}

function hasOldValue({ sim, spec }: Observed, kubelet: Kubelet, pod: Pod): boolean {
  const { uid = '', namespace = '', name } = pod.metadata
  const token = kubelet.watchlist.configTokens.get(uid)
  if (!token) return false
  const cached = oldValueCache.get(token)
  const member = newestMember(sim, spec)
  if (cached !== undefined || !member) return cached ?? false
  const lookup: Lookup = (source) => {
    const path = `/registry/${source.kind.toLowerCase()}s/${namespace}/${source.name}`
    const stored = member.peek(path).find(({ key }) => key === path)
    return (stored?.value as ConfigMap | Secret | undefined) ?? 'missing'
  }
  const inspection = inspectConfiguration(sim, spec, { kind: 'configuration', namespace, name })
  const isOld = holdingsOf(pod, inspection, lookup).some(
    ({ isStale, outlook }) => isStale && outlook !== 'ended',
  )
  oldValueCache.set(token, isOld)
  return isOld
}
