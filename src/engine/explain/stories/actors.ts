// The display names of the actors in the cause record, and where the stage draws each actor.

import type { Place } from '../../lab/explanations/story'
import { capitalize } from '../../lab/explanations/words'
import type { CauseStep } from '../../sim/causes'
import type { Topology } from './topology'

/** The titles that can't be derived from the actor's name. */
const titles: ReadonlyMap<string, string> = new Map([
  ['user', 'You'],
  ['etcd', 'etcd'],
  ['http-client', 'An HTTP client'],
  ['kubeadm', 'kubeadm'],
  ['containerd', 'containerd'],
  ['systemd', 'systemd'],
  ['crio', 'CRI-O'],
  ['cri-dockerd', 'cri-dockerd'],
  ['kube-proxy', 'kube-proxy'],
  ['kube-apiserver', 'API server'],
  ['kube-scheduler', 'Scheduler'],
  ['kube-controller-manager', 'Controller manager'],
  ['external-provisioner', 'CSI provisioner'],
  ['external-attacher', 'CSI attacher'],
  ['external-resizer', 'CSI resizer'],
  ['attachdetach-controller', 'Attach/detach controller'],
  ['persistentvolumeclaim-protection-controller', 'PVC protection controller'],
  ['persistentvolume-protection-controller', 'PV protection controller'],
  ['garbage-collector-controller', 'Garbage collector'],
  ['pod-garbage-collector-controller', 'Pod garbage collector'],
  ['horizontal-pod-autoscaler', 'HorizontalPodAutoscaler controller'],
  ['nginx-ingress-controller', 'Ingress controller'],
  ['root-ca-certificate-publisher-controller', 'Root CA publisher'],
  ['ttl-after-finished-controller', 'TTL-after-finished controller'],
])

/** The words in actors' names that aren't written in lower case, by their lower-case form. */
const spellings: ReadonlyMap<string, string> = new Map(
  [
    'CertificateSigningRequest',
    'CIDR',
    'ClusterRole',
    'CronJob',
    'DaemonSet',
    'EndpointSlice',
    'IPAM',
    'MetalLB',
    'PersistentVolume',
    'PersistentVolumeClaim',
    'ReplicaSet',
    'ReplicationController',
    'ResourceClaim',
    'ResourceQuota',
    'ServiceAccount',
    'StatefulSet',
    'TTL',
  ].map((word) => [word.toLowerCase(), word]),
)

const runtimes: ReadonlySet<string> = new Set(['containerd', 'crio', 'cri-dockerd'])

const components: ReadonlySet<string> = new Set([
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
  'kube-proxy',
])

/** Returns an actor's name at the start of a row: `ReplicaSet controller`. */
export function actorTitle(actor: string): string {
  if (actor.endsWith('.js')) return actor
  if (/^kube-scheduler-\d/.test(actor)) return 'Additional scheduler'
  if (actor.startsWith('kube-scheduler/')) return actor.replace('kube-scheduler/', 'Scheduler ')
  const words = actor.split('-').map((word) => spellings.get(word) ?? word)
  return titles.get(actor) ?? capitalize(words.join(' '))
}

/** Whether the stage draws a process as a component of its machine. */
export function isComponent(process: string): boolean {
  return components.has(process) || runtimes.has(process)
}

/** Returns where the stage shows a process: as a component if the stage draws it, or else as its machine. */
export function processPlace(machine: string, process: string): Place {
  if (runtimes.has(process)) return { type: 'component', machine, component: 'runtime' }
  const isDrawn = components.has(process) || process === 'runtime'
  return isDrawn ? { type: 'component', machine, component: process } : { type: 'machine', machine }
}

/** Whether an actor is one of the controller manager's controllers. */
function isBuiltInController({ actor, machine }: CauseStep, { masters }: Topology): boolean {
  const isController = actor.endsWith('-controller') || actor === 'horizontal-pod-autoscaler'
  const isAddOn = /^(cloud|route|service(?!-cidr)|metallb|gateway|nginx)-/.test(actor)
  return isController && !isAddOn && masters.includes(machine)
}

export function actorPlace(step: CauseStep, topology: Topology): Place {
  if (step.actor === 'user') return { type: 'machine', machine: topology.userMachine }
  if (step.pod) return { type: 'object', object: step.pod }
  const process = isBuiltInController(step, topology) ? 'kube-controller-manager' : step.actor
  return processPlace(step.machine, process)
}

/** Whether an actor bypasses the load balancer for its machine's API server, as kubeadm's control plane does. */
export function usesLocalApiServer(step: CauseStep, topology: Topology): boolean {
  const isControlPlane = /^(kubeadm|kube-(apiserver|scheduler)|.*-controller-manager)$/
  const isCloudController = /^(cloud-.*|route|service)-controller$/
  return (
    isControlPlane.test(step.actor) ||
    (step.actor === 'kubelet' && topology.masters.includes(step.machine)) ||
    isCloudController.test(step.actor) ||
    isBuiltInController(step, topology)
  )
}
