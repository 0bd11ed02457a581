// The Kubernetes components that the stage draws on machines: their names, jobs and processes.
import { type ComponentId, componentIds } from '../../../lab/lessons/stage-direction'
import type { MachineState, ProcessState } from '../../../lab/state'
import type { Subject } from '../../session/subject'

export { type ComponentId, componentIds }

export interface ComponentInfo {
  /** The short name on the stage. */
  readonly label: string
  /** What the component is for, in one sentence. */
  readonly job: string
}

export const componentCatalog: { readonly [id in ComponentId]: ComponentInfo } = {
  'kube-apiserver': {
    label: 'API server',
    job: 'The API server checks every request to read or change an object, and is the only component that talks to etcd.',
  },
  etcd: {
    label: 'etcd',
    job: 'etcd stores all objects, and commits a write once a majority of its members have it on disk.',
  },
  'kube-controller-manager': {
    label: 'controllers',
    job: 'The controller manager runs the controllers, which compare what you asked for with what exists and write the changes that close the gap.',
  },
  'kube-scheduler': {
    label: 'scheduler',
    job: 'The scheduler chooses a node for each pod that has none.',
  },
  kubelet: {
    label: 'kubelet',
    job: "The kubelet keeps the containers of this node's pods running, and reports their status and the node's to the API server.",
  },
  runtime: {
    label: 'runtime',
    job: 'The container runtime pulls images, and starts and stops containers when the kubelet asks it to.',
  },
  'kube-proxy': {
    label: 'kube-proxy',
    job: "kube-proxy writes the rules by which this node's kernel forwards connections from a Service's address to its pods.",
  },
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
