// The Kubernetes components that the stage draws on machines: their names and processes.
import { type ComponentId, componentIds } from '#engine/lab/lessons/stage-direction'
import type { MachineState, ProcessState } from '#engine/lab/state'
import type { Subject } from '../../session/subject'

export { type ComponentId, componentIds }

export interface ComponentInfo {
  /** The short name on the stage. */
  readonly label: string
}

export const componentCatalog: { readonly [id in ComponentId]: ComponentInfo } = {
  'kube-apiserver': { label: 'API server' },
  etcd: { label: 'etcd' },
  'kube-controller-manager': { label: 'controllers' },
  'kube-scheduler': { label: 'scheduler' },
  kubelet: { label: 'kubelet' },
  runtime: { label: 'runtime' },
  'kube-proxy': { label: 'kube-proxy' },
}

/** The processes that serve the kubelet's Container Runtime Interface. A node runs one of them. */
const RUNTIME_PROCESSES: readonly string[] = ['containerd', 'crio', 'cri-dockerd']

/** A component on one machine. */
export interface ComponentRef {
  readonly machine: string
  readonly component: ComponentId
}

export function componentSubject(machine: string, component: ComponentId): Subject {
  return { kind: 'component', key: `${machine}/${component}` }
}

/** Parses a component subject's key. Undefined if the key names no known component. */
export function parseComponentKey(key: string): ComponentRef | undefined {
  const [machine = '', name] = key.split('/')
  const component = componentIds.find((id) => id === name)
  return component && { machine, component }
}

/**
 * Returns a component's process on a machine, under its real name, such as `crio`. Undefined if the
 * machine has no such process.
 */
export function componentProcess(
  { processes }: MachineState,
  component: ComponentId,
): ProcessState | undefined {
  const names = component === 'runtime' ? RUNTIME_PROCESSES : [component]
  return processes.find(({ name }) => names.includes(name))
}

/**
 * Whether systemd runs a process, rather than the kubelet. Etcd machines, hosted masters and the load
 * balancer have no kubelet.
 */
export function isSystemdUnit(machine: MachineState, process: string): boolean {
  const units = ['kubelet', 'network', 'sshd', ...RUNTIME_PROCESSES]
  return units.includes(process) || !componentProcess(machine, 'kubelet')
}
