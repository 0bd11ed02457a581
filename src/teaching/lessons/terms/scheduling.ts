import type { Term } from './term.ts'

export const scheduling: readonly Term[] = [
  {
    name: 'resource request',
    otherNames: ['request', 'CPU request', 'memory request'],
    definition:
      'A resource request is the CPU or memory that the scheduler reserves for a container on a node. ' +
      'A pod only fits where its requests are still unreserved, but it may use more than it requests.',
    example: 'requests',
  },
  {
    name: 'resource limit',
    otherNames: ['limit', 'CPU limit', 'memory limit'],
    definition:
      'A resource limit is the most CPU or memory that a container may use. ' +
      'At its CPU limit the container is slowed down, and beyond its memory limit it can be killed.',
    example: 'oom',
  },
  {
    name: 'node selector',
    otherNames: [],
    definition:
      'A node selector lets a pod be scheduled only on nodes that have certain labels. ' +
      'To keep other pods off those nodes, you also need a taint.',
    example: 'node-selector',
  },
  {
    name: 'affinity',
    otherNames: ['node affinity', 'pod affinity'],
    definition:
      'Affinity draws a pod to nodes with certain labels, or to the nodes or zones of certain other pods. ' +
      'The scheduler must follow a required rule, and only tries to follow a preferred one.',
    example: 'node-affinity',
  },
  {
    name: 'anti-affinity',
    otherNames: ['pod anti-affinity'],
    definition:
      'Anti-affinity keeps a new pod away from the nodes or zones where certain other pods run. ' +
      "It's often used to separate an app's replicas, so that one failure doesn't stop them all.",
    example: 'anti-affinity',
  },
  {
    name: 'taint',
    otherNames: ['node taint'],
    definition:
      "A taint is a mark on a node that repels the pods that don't tolerate it. " +
      'Depending on its effect, new pods avoid the node or are barred from it, or running pods are evicted too.',
    example: 'taint',
  },
  {
    name: 'toleration',
    otherNames: [],
    definition:
      'A toleration allows a pod on nodes that have a matching taint. ' +
      'To send the pod to those nodes, you also need a node selector or affinity.',
    example: 'taint',
  },
  {
    name: 'cordon',
    otherNames: ['kubectl cordon'],
    definition:
      'To cordon a node is to mark it as unschedulable, so that ordinary new pods go elsewhere. ' +
      'The pods that are already there keep running.',
    example: 'cordon-or-drain',
  },
  {
    name: 'drain',
    otherNames: ['kubectl drain', 'node drain'],
    definition:
      'To drain a node is to cordon it and evict its pods, usually before maintenance. ' +
      "Their controllers create replacements elsewhere, while DaemonSets' pods and static pods stay.",
    example: 'cordon-or-drain',
  },
  {
    name: 'eviction',
    otherNames: ['evict', 'evicted', 'pod eviction'],
    definition:
      'An eviction ends a pod early, for example because its node is drained or short of memory. ' +
      "The pod doesn't move, and is only replaced if it has a controller, such as a Deployment.",
    example: 'memory-pressure',
  },
  {
    name: 'PodDisruptionBudget',
    otherNames: ['pdb', 'pod disruption budget', 'disruption budget'],
    definition:
      "A PodDisruptionBudget limits how many of an app's pods may be evicted at once for maintenance. " +
      "It can hold up a drain, but doesn't prevent a crash, a rollout or kubectl delete.",
    example: 'pdb',
  },
  {
    name: 'PriorityClass',
    otherNames: ['pc', 'priority class', 'pod priority'],
    definition:
      'A PriorityClass ranks pods, so that important ones are scheduled first and can displace others. ' +
      'Removing pods of lower priority to make room is called preemption.',
    example: 'priority',
  },
  {
    name: 'ResourceQuota',
    otherNames: ['quota', 'resource quota'],
    definition:
      'A ResourceQuota limits the total CPU, memory or number of objects in a namespace. ' +
      'The API server refuses new objects that would exceed it, and existing ones stay.',
    example: 'quota',
  },
  {
    name: 'LimitRange',
    otherNames: ['limit range'],
    definition:
      "A LimitRange sets the default and allowed CPU and memory of a namespace's containers. " +
      "It applies when a pod is created, and doesn't change the pods that already run.",
    example: 'limit-range',
  },
  {
    name: 'DeviceClass',
    otherNames: ['device class'],
    definition:
      'A DeviceClass describes a type of device, such as a GPU, that pods can claim. ' +
      'A ResourceClaim names the class from which it needs a device.',
  },
  {
    name: 'ResourceClaim',
    otherNames: ['resource claim'],
    definition:
      'A ResourceClaim asks for a device, such as a GPU, that pods can use. ' +
      'The scheduler allocates a matching device, and places the pod on a node that can reach it.',
  },
  {
    name: 'ResourceClaimTemplate',
    otherNames: ['resource claim template'],
    definition:
      'A ResourceClaimTemplate gives each pod its own claim to a device, such as a GPU. ' +
      'The claim is created for the pod, and deleted when the pod ends.',
  },
]
