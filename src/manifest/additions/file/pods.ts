// The workloads that are neither a web app, a database nor a job.
import { controller, pod } from '../builders'
import { noted, tabStop } from '../draft'
import { endless, nginx, shell } from '../images'
import { workloadAddition } from './new-workload'

export const worker = workloadAddition(
  {
    id: 'worker',
    label: 'A background worker',
    term: 'Deployment',
    note: 'Keeps a program without a port running',
    container: shell('worker', endless('working')),
  },
  (metadata, podSpec) =>
    controller('Deployment', metadata, {
      replicas: noted('How many pods run', tabStop(1)),
      podSpec,
    }),
)

export const singlePod = workloadAddition(
  {
    id: 'pod',
    name: 'hello',
    label: 'A pod',
    term: 'Pod',
    note: 'One pod, which nothing replaces',
    container: nginx(),
  },
  pod,
)

export const daemonSet = workloadAddition(
  {
    id: 'daemon-set',
    name: 'agent',
    label: 'A pod on every node',
    term: 'DaemonSet',
    note: 'Runs one pod per node, usually except masters',
    container: shell('agent', endless('watching')),
  },
  (metadata, podSpec) => controller('DaemonSet', metadata, { podSpec }),
)

export const statefulSet = workloadAddition(
  {
    id: 'stateful-set',
    name: 'store',
    label: 'Pods with stable names',
    term: 'StatefulSet',
    submenu: 'More',
    note: 'Runs numbered pods that keep their names',
    container: nginx(),
  },
  (metadata, podSpec) =>
    controller('StatefulSet', metadata, {
      serviceName: noted('Its Service, once you add an address', metadata.name),
      replicas: tabStop(2),
      podSpec,
    }),
)
