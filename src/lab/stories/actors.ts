// The names and places of the actors in the cause record.
import type { Step } from '../../sim/causes'
import type { Place } from '../story'
import type { Topology } from './topology'

/** The titles that can't be derived from the actor's name. */
const titles: { readonly [actor: string]: string } = {
  user: 'You',
  etcd: 'etcd',
  kubeadm: 'kubeadm',
  kubelet: 'Kubelet',
  'kube-proxy': 'kube-proxy',
  'kube-apiserver': 'API server',
  'kube-scheduler': 'Scheduler',
  'kube-controller-manager': 'Controller manager',
  'generic-garbage-collector': 'Garbage collector',
  'horizontal-pod-autoscaler': 'HorizontalPodAutoscaler controller',
  'pod-garbage-collector': 'Pod garbage collector',
}

/** The spelling of the kinds in controllers' names. */
const kindNames: { readonly [word: string]: string } = {
  cronjob: 'CronJob',
  daemonset: 'DaemonSet',
  endpointslice: 'EndpointSlice',
  replicaset: 'ReplicaSet',
  resourcequota: 'ResourceQuota',
  statefulset: 'StatefulSet',
}

/** Returns an actor's name at the start of a row: `ReplicaSet controller`. */
export function actorTitle(actor: string): string {
  if (Object.hasOwn(titles, actor)) return titles[actor] as string
  const words = actor
    .split('-')
    .map((word) => (Object.hasOwn(kindNames, word) ? kindNames[word] : word))
  const title = words.join(' ')
  return title.charAt(0).toUpperCase() + title.slice(1)
}

/** Returns the place on the stage of a step's actor. */
export function actorPlace({ actor, machine }: Step, topology: Topology): Place {
  if (actor === 'user') return { type: 'machine', machine: topology.userMachine }
  const isProcess = actor.startsWith('kube') || actor === 'etcd'
  return { type: 'component', machine, component: isProcess ? actor : 'kube-controller-manager' }
}
