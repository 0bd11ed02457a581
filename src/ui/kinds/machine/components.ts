import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { controllerOf } from '../../../api/object'
import type { MachineState } from '../../../lab/state'

const COMPONENTS = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler'] as const

export type ComponentName = (typeof COMPONENTS)[number]

/**
 * Returns the control plane component that a mirror pod stands for. Undefined for any other pod.
 */
export function componentOf(pod: Pod): ComponentName | undefined {
  if (pod.metadata.namespace !== 'kube-system' || controllerOf(pod)?.kind !== 'Node')
    return undefined
  return COMPONENTS.find((name) => pod.metadata.name === `${name}-${pod.spec?.nodeName}`)
}

export const componentNames: readonly ComponentName[] = COMPONENTS

export interface ComponentView {
  readonly name: ComponentName
  /** The component's display name: `API server`, `etcd`, `controllers` or `scheduler`. */
  readonly label: string
  /**
   * The component's state: `running` if its process runs and passes its probes, `starting` if it
   * runs but isn't ready, and `down` otherwise.
   */
  readonly state: 'running' | 'starting' | 'down'
  /** Whether this instance of the component holds the leader lease. */
  readonly active: boolean
  /** Whether this instance still acts as the leader although it no longer holds the lease. */
  readonly deposed: boolean
  /** Whether this instance holds the leader lease but has stopped acting as the leader. */
  readonly lapsed: boolean
  readonly sentence: string
}

const LABELS: { readonly [name in ComponentName]: string } = {
  'kube-apiserver': 'API server',
  etcd: 'etcd',
  'kube-controller-manager': 'controllers',
  'kube-scheduler': 'scheduler',
}

/**
 * Per component, the machine that holds the leader lease according to the API, and the machines
 * that actually act as the leader.
 */
export interface Leaders {
  readonly holders: { readonly [name in ComponentName]?: string }
  readonly acting: { readonly [name: string]: readonly string[] }
}

/**
 * Describes a master's four control plane components. Process state comes from the lab, and
 * readiness and leases from the API.
 */
export function componentViews(
  machine: MachineState,
  pods: { readonly [name in ComponentName]?: Pod },
  leaders: Leaders,
): readonly ComponentView[] {
  return componentNames.map((name) => {
    const process = machine.processes.find((p) => p.name === name || p.name.endsWith(`/${name}`))
    const pod = pods[name]
    const ready = isReady(pod)
    const runs = machine.power === 'on' && process?.state === 'running'
    const state = !runs ? 'down' : ready || !pod ? 'running' : 'starting'
    const active = leaders.holders[name] === machine.id
    const acts = leaders.acting[name]?.includes(machine.id) === true
    const deposed = runs && !active && acts
    const lapsed = runs && active && !acts
    return {
      name,
      label: LABELS[name],
      state,
      active,
      deposed,
      lapsed,
      sentence: deposed
        ? `${name} still acts as the leader, but another instance holds the lease.`
        : lapsed
          ? `${name} holds the leader lease but no longer acts. Another instance takes over when the lease expires.`
          : componentSentence(name, state, active),
    }
  })
}

/** Drops etcd from a master's components if the cluster uses external etcd. */
export function localComponents(
  views: readonly ComponentView[],
  hasEtcdMember: boolean,
): readonly ComponentView[] {
  return hasEtcdMember ? views : views.filter(({ name }) => name !== 'etcd')
}

function componentSentence(
  name: ComponentName,
  state: ComponentView['state'],
  active: boolean,
): string {
  const lease = active ? ' It holds the leader lease.' : ''
  if (state === 'down') return `${name} isn't running.${lease}`
  if (state === 'starting') return `${name} is running but not ready yet.${lease}`
  const usesLeaderElection = name === 'kube-controller-manager' || name === 'kube-scheduler'
  if (!usesLeaderElection) return `${name} is running.`
  return active ? `${name} is active. It holds the leader lease.` : `${name} is on standby.`
}
