import type { Term } from './term.ts'

export const workloads: readonly Term[] = [
  {
    name: 'Deployment',
    otherNames: ['deploy'],
    definition:
      'A Deployment keeps a number of identical pods running, and replaces them when you update it. ' +
      "It's the usual way to run a stateless app, like a Compose service with replicas.",
    example: 'pod',
  },
  {
    name: 'replica',
    otherNames: [],
    definition:
      'A replica is one of the identical pods that run an app. ' +
      'The replicas field of a Deployment or a StatefulSet sets how many there should be.',
    example: 'scale',
  },
  {
    name: 'ReplicaSet',
    otherNames: ['rs', 'replica set'],
    definition:
      'A ReplicaSet keeps a number of identical pods, usually for one version of a Deployment. ' +
      'You rarely write one, because a Deployment creates one for each version of its pod template.',
    example: 'rollout',
  },
  {
    name: 'rollout',
    otherNames: ['rolling update', 'rolling deployment'],
    definition:
      "A rollout replaces an app's pods after their template changes, such as for a new image. " +
      "A Deployment's default is a rolling update, which replaces some pods while the others keep serving.",
    example: 'rollout',
  },
  {
    name: 'rollback',
    otherNames: ['rollout undo'],
    definition:
      'A rollback returns an app to an earlier pod template, with kubectl rollout undo. ' +
      'A Deployment never rolls back by itself, even if its rollout fails.',
    example: 'bad-rollout',
  },
  {
    name: 'StatefulSet',
    otherNames: ['sts', 'stateful set'],
    definition:
      "A StatefulSet runs numbered pods that keep their names and disks when they're replaced. " +
      "It suits apps such as databases, whose copies aren't interchangeable.",
    example: 'stateful-set',
  },
  {
    name: 'DaemonSet',
    otherNames: ['ds', 'daemon set'],
    definition:
      'A DaemonSet runs one pod on every machine that suits it. ' +
      "It's used for agents such as log collectors, and a new node gets its pod automatically.",
    example: 'daemon-set',
  },
  {
    name: 'Job',
    otherNames: ['batch job'],
    definition:
      'A Job runs pods until a task is done. ' +
      "It retries after a failure, up to a limit, and doesn't run again once it has succeeded.",
    example: 'deployment-or-job',
  },
  {
    name: 'CronJob',
    otherNames: ['cj', 'cron job', 'scheduled job'],
    definition:
      'A CronJob creates Jobs on a schedule. ' +
      'You write the schedule as in cron, for tasks such as a nightly backup.',
    example: 'cron-job',
  },
  {
    name: 'HorizontalPodAutoscaler',
    otherNames: ['hpa', 'horizontal pod autoscaler', 'autoscaler', 'pod autoscaler'],
    definition:
      "A HorizontalPodAutoscaler changes an app's number of pods to match its load. " +
      "It compares a metric, such as CPU use, with your target, and doesn't add machines.",
    example: 'autoscaler',
  },
  {
    name: 'PodTemplate',
    otherNames: ['pod template'],
    definition:
      'A pod template describes a pod, without running it. ' +
      "It's usually the template field of a Deployment or a Job, but can also be an object of its own.",
    example: 'web',
  },
  {
    name: 'ReplicationController',
    otherNames: ['rc', 'replication controller'],
    definition:
      'A ReplicationController keeps a number of identical pods, and is the older form of a ReplicaSet. ' +
      'New apps use a Deployment instead.',
  },
  {
    name: 'ControllerRevision',
    otherNames: ['controller revision'],
    definition:
      'A ControllerRevision keeps one version of a pod template, for rollbacks. ' +
      'StatefulSets and DaemonSets keep their history this way, while Deployments use ReplicaSets.',
  },
]
