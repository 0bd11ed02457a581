// Decides what the guide says while the demo app runs.
import type { Deployment } from '../../api/generated/apps-v1'
import type { Pod } from '../../api/generated/core-v1'
import type { MachineState } from '../../lab/state'
import { isAvailable } from '../kinds/pod/phase'
import { workloadKeyOf } from '../kinds/workloads/hues'
import type { Session } from '../session/owners/session'

/** The keys of the demo app's Deployments, which are also those of its Services. */
export const DEMO_KEYS = ['default/shop', 'default/api']

export interface DemoFacts {
  readonly machines: readonly Pick<MachineState, 'id' | 'role' | 'power'>[]
  /** The node of each of the app's pods that the API reports as Ready. */
  readonly readyOn: readonly string[]
  readonly replicas: number
  readonly isApiUp: boolean
}

export interface DemoStep {
  readonly id: 'offer' | 'deploying' | 'invite' | 'stuck' | 'unnoticed' | 'replacing' | 'healed'
  readonly title: string
  readonly text: string
}

export function demoFacts({ cluster, lab, api }: Session): DemoFacts {
  const isServing = (pod: Pod) => DEMO_KEYS.includes(workloadKeyOf(pod)) && isAvailable(pod)
  const replicasOf = (deployment?: Deployment) => deployment?.spec?.replicas ?? 0
  return {
    machines: lab.get()?.machines ?? [],
    readyOn: cluster.pods
      .all()
      .filter(isServing)
      .map(({ spec }) => spec.nodeName ?? ''),
    replicas: DEMO_KEYS.reduce((sum, key) => sum + replicasOf(cluster.deployments.get(key)), 0),
    isApiUp: api.get().state !== 'silent',
  }
}

/** Returns the step for the present state. Undefined if the user has removed the app. */
export function demoStep({
  machines,
  readyOn,
  replicas,
  isApiUp,
}: DemoFacts): DemoStep | undefined {
  if (replicas === 0) return undefined
  const workers = machines.filter(({ role }) => role === 'worker')
  const off = workers.filter(({ power }) => power === 'off')
  if (off.length === 0) {
    return machines.some(({ role, power }) => role === 'master' && power === 'off')
      ? { id: 'invite', title: "Visitors don't need the masters.", text: 'Now power off a worker.' }
      : {
          id: 'invite',
          title: 'Now break it.',
          text: "Press a worker's power button, and watch the requests.",
        }
  }
  if (!isApiUp || off.length === workers.length) {
    const text = `That needs ${isApiUp ? 'a worker' : 'the control plane'}. Power a machine back on.`
    return { id: 'stuck', title: "Lost pods can't be replaced.", text }
  }
  const unnoticed = off.find(({ id }) => readyOn.includes(id))
  if (unnoticed) {
    const text = 'Its pods get requests until Kubernetes detects the missing heartbeats.'
    return { id: 'unnoticed', title: `${unnoticed.id} is off.`, text }
  }
  if (readyOn.length < replicas) {
    const text = 'Requests now avoid the lost pods, and new pods will replace them.'
    return { id: 'replacing', title: 'Kubernetes has detected it.', text }
  }
  return { id: 'healed', title: 'That was reconciliation.', text: 'The lessons explain each step.' }
}
