import type { Term } from './term.ts'

export const machines: readonly Term[] = [
  {
    name: 'Node',
    otherNames: [],
    definition:
      "A Node is a machine that can run pods, and the cluster's record of that machine. " +
      'It can be physical or virtual, and runs a kubelet and a container runtime.',
    example: 'worker-or-master',
  },
  {
    name: 'worker',
    otherNames: ['worker node', 'worker machine'],
    definition:
      'A worker is a machine that runs your pods. ' +
      "If it fails, a Deployment's pods are replaced elsewhere, by default after about six minutes.",
    example: 'worker-or-master',
  },
  {
    name: 'master',
    otherNames: ['master node', 'control plane node'],
    definition:
      'A master is a machine that runs the control plane, the programs that manage the cluster. ' +
      'Kubernetes calls it a control plane node, and usually keeps your own pods off it.',
    example: 'worker-or-master',
  },
  {
    name: 'control plane',
    otherNames: [],
    definition:
      'The control plane stores what you ask for, and decides what runs where. ' +
      'Its main parts are the API server, etcd, the scheduler and the controller manager.',
    example: 'worker-or-master',
  },
  {
    name: 'API server',
    otherNames: ['kube-apiserver', 'Kubernetes API'],
    definition:
      "The API server checks and answers every request to read or change the cluster's objects. " +
      'kubectl, the kubelets and the controllers all call it, and it stores the objects in etcd.',
    example: 'rbac-service-account',
  },
  {
    name: 'etcd',
    otherNames: [],
    definition:
      "etcd is the cluster's database, which accepts a write once most of its members have stored it. " +
      "It holds the cluster's objects, but not the files in your volumes.",
    example: 'etcd-restore',
  },
  {
    name: 'quorum',
    otherNames: ['etcd quorum'],
    definition:
      "A quorum is more than half of etcd's members, such as two of three. " +
      'Without it, no object can be changed, although running containers keep running.',
    example: 'two-or-three-masters',
  },
  {
    name: 'scheduler',
    otherNames: ['kube-scheduler'],
    definition:
      'The scheduler chooses a machine for each new pod. ' +
      "It rules out the nodes that don't fit and picks the best of the rest, whose kubelet starts the pod.",
    example: 'scheduler-off',
  },
  {
    name: 'controller manager',
    otherNames: ['kube-controller-manager'],
    stageNoun: 'controllers',
    definition:
      'The controller manager runs the controllers, which make what exists match what you asked for. ' +
      'They include those for Deployments, ReplicaSets, Jobs and Nodes.',
    example: 'controllers-off',
  },
  {
    name: 'kubelet',
    otherNames: ['node agent'],
    definition:
      "The kubelet keeps the containers of its machine's pods running, and reports their status. " +
      "It runs on every node, where it also mounts the pods' volumes and runs their probes.",
    example: 'static-pod',
  },
  {
    name: 'container runtime',
    otherNames: ['runtime'],
    stageNoun: 'runtime',
    definition:
      'The container runtime pulls images and runs containers for the kubelet, much as Docker does. ' +
      'Common ones are containerd and CRI-O.',
  },
  {
    name: 'kube-proxy',
    otherNames: [],
    definition:
      "kube-proxy writes the network rules that forward each of a Service's connections to one pod, by default at random. " +
      "It runs on each node, unless the cluster's network plugin does that work instead.",
  },
  {
    name: 'etcd machine',
    otherNames: ['external etcd'],
    definition:
      "An etcd machine runs one copy of the cluster's database, apart from the masters. " +
      "In this layout, losing a master doesn't also take away a member of etcd.",
  },
  {
    name: 'API load balancer',
    otherNames: ['control plane endpoint'],
    stageNoun: 'load balancer',
    definition:
      'The API load balancer is one address for all API servers, and sends requests to healthy ones. ' +
      'kubectl and the workers use it, so that they keep working when one master fails.',
  },
  {
    name: 'cloud provider',
    otherNames: [],
    stageNoun: 'provider',
    definition:
      'The cloud provider rents out the machines, disks and load balancers that the cluster uses. ' +
      'Controllers in the cluster call its API, for example when a Service needs a load balancer.',
    example: 'pending-address',
  },
  {
    name: 'Lease',
    otherNames: [],
    definition:
      "A Lease is a timestamp that a program keeps renewing, to show that it's alive or leads. " +
      'Each kubelet renews one as its heartbeat, and several schedulers use one to elect their leader.',
  },
]
