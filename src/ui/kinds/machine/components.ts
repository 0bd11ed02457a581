import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { controllerOf } from '#engine/api/object'
import { quorumOf, voters } from '#engine/lab/quorum'
import type { EtcdState, LabState, MachineState } from '#engine/lab/state'
import { type ComponentId, componentCatalog, componentProcess } from './component-catalog'
import { etcdRoleView } from './etcd'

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

export function usesLeaderElection(
  component: ComponentId,
): component is 'kube-controller-manager' | 'kube-scheduler' {
  return component === 'kube-controller-manager' || component === 'kube-scheduler'
}

export interface ComponentStatus {
  /**
   * The component's state: `running` if its process runs and passes its probes, `starting` if it
   * runs but isn't ready, and `down` otherwise. On a real cluster, it is `unknown` without a current
   * report from a kubelet.
   */
  readonly state: 'running' | 'starting' | 'down' | 'unknown'
  /** Whether this instance of the component holds the leader lease. */
  readonly active?: boolean
  /** Whether the component uses leader election, and this instance doesn't hold the lease. */
  readonly standby?: boolean
  /** Whether this instance still acts as the leader although it has been replaced. */
  readonly deposed?: boolean
  /** Whether this instance holds the leader lease but has stopped acting as the leader. */
  readonly lapsed?: boolean
  readonly sentence: string
}

export interface ComponentView extends Required<ComponentStatus> {
  readonly name: ComponentName
  /** The component's display name: `API server`, `etcd`, `controllers` or `scheduler`. */
  readonly label: string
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
      label: componentCatalog[name].label,
      state,
      active,
      standby: usesLeaderElection(name) && !active,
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

/**
 * Corrects the readiness of a master's API server and etcd member from the lab state. Their mirror
 * pods can't report it, because nothing can be written when they lose their quorum.
 */
export function withActualHealth(
  view: ComponentView,
  machine: string,
  lab: LabState,
): ComponentView {
  if (view.state === 'down') return view
  const member = lab.etcd.find((one) => one.machine === machine)
  if (view.name === 'etcd' && member) {
    const isDeposed = member.role === 'leader' && voters(lab).some(({ term }) => term > member.term)
    return { ...view, ...etcdStatus(member, isDeposed) }
  }
  if (view.name !== 'kube-apiserver') return view
  const target = lab.apiTargets?.find((one) => one.machine === machine)
  if (target?.isHealthy) {
    return { ...view, state: 'running', sentence: componentSentence(view.name, 'running', false) }
  }
  if (!target && quorumOf(lab).holds) return view
  const reason = target ? "fails the load balancer's health check" : 'etcd has no quorum'
  return { ...view, state: 'starting', sentence: `${view.name} is running, but ${reason}.` }
}

/** Describes an etcd member. `member` is undefined if its machine is off. */
export function etcdStatus(member: EtcdState | undefined, isDeposed: boolean): ComponentStatus {
  if (!member || member.role === 'down') return { state: 'down', sentence: "etcd isn't running." }
  const { isLeaderless, sentence } = etcdRoleView(member, isDeposed)
  return { state: isLeaderless ? 'starting' : 'running', deposed: isDeposed, sentence }
}

/** Describes a machine's kubelet, container runtime or kube-proxy by the state of its process. */
export function nodeComponentStatus(machine: MachineState, id: ComponentId): ComponentStatus {
  const process = componentProcess(machine, id)
  const name = process?.name ?? componentCatalog[id].label
  return machine.power !== 'off' && process?.state === 'running'
    ? { state: 'running', sentence: `${name} is running.` }
    : { state: 'down', sentence: `${name} isn't running.` }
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
  if (state === 'starting') return `${name} is running, but its pod isn't ready.${lease}`
  if (!usesLeaderElection(name)) return `${name} is running.`
  return active ? `${name} is active. It holds the leader lease.` : `${name} is on standby.`
}
