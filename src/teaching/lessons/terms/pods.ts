import type { Term } from './term.ts'

export const pods: readonly Term[] = [
  {
    name: 'init container',
    otherNames: [],
    definition:
      "An init container prepares a pod, and must succeed before the app's containers start. " +
      'Several run one after the other, and one with restartPolicy Always is a sidecar instead.',
    example: 'init',
  },
  {
    name: 'sidecar',
    otherNames: ['sidecar container'],
    definition:
      'A sidecar is a container that runs beside the app in the same pod, for example to ship its logs. ' +
      'Declared as an init container with restartPolicy Always, it starts before the app and stops after it.',
    example: 'sidecar',
  },
  {
    name: 'static pod',
    otherNames: [],
    definition:
      'A static pod is run by a kubelet from a file on its machine, without the control plane. ' +
      "The API server shows only a copy, the mirror pod, and deleting that doesn't stop it.",
    example: 'static-pod',
  },
  {
    name: 'probe',
    otherNames: ['health check', 'health probe'],
    definition:
      'A probe is a health check that the kubelet repeats on a container. ' +
      'A failing readiness probe keeps requests away, and a failing liveness probe restarts the container.',
    example: 'liveness',
  },
  {
    name: 'liveness probe',
    otherNames: ['liveness', 'liveness check'],
    definition:
      'A liveness probe checks whether a container still works. ' +
      'After three failures in a row by default, the kubelet kills the container, and normally restarts it.',
    example: 'liveness',
  },
  {
    name: 'readiness probe',
    otherNames: ['readiness', 'readiness check'],
    definition:
      'A readiness probe checks whether a container can take requests. ' +
      "While it fails, Services send the pod no new connections, but the container isn't restarted.",
    example: 'not-ready',
  },
  {
    name: 'startup probe',
    otherNames: [],
    definition:
      'A startup probe checks whether a container has finished starting. ' +
      "Until it succeeds, the liveness and readiness probes don't run, which gives a slow app time.",
    example: 'startup',
  },
  {
    name: 'ConfigMap',
    otherNames: ['cm', 'config map'],
    definition:
      'A ConfigMap holds settings, which pods read as files or environment variables. ' +
      'It keeps them out of the image, so that one image can run with different settings.',
    example: 'config-map',
  },
  {
    name: 'Secret',
    otherNames: [],
    definition:
      'A Secret holds passwords or keys, which pods read as files or environment variables. ' +
      "Its base64 encoding isn't encryption, so anyone who may read the Secret can decode it.",
    example: 'secret',
  },
  {
    name: 'Pending',
    otherNames: ['pending pod'],
    definition:
      "Pending is the phase of a pod that the cluster has accepted, but whose app hasn't started yet. " +
      'The pod may be waiting for a node with room, a volume, an image or its init containers.',
    example: 'too-big',
  },
  {
    name: 'CrashLoopBackOff',
    otherNames: ['crash loop', 'crash loop backoff'],
    definition:
      'CrashLoopBackOff means that a container keeps ending, and the kubelet is waiting to restart it. ' +
      'The wait doubles each time, by default up to five minutes, and the logs often show the cause.',
    example: 'crash',
  },
  {
    name: 'ImagePullBackOff',
    otherNames: ['image pull backoff'],
    definition:
      "ImagePullBackOff means that an image couldn't be pulled, and the kubelet is waiting to try again. " +
      'Common causes are a wrong name or tag, and a missing login for a private registry.',
    example: 'no-image',
  },
  {
    name: 'OOMKilled',
    otherNames: ['OOM', 'out of memory'],
    definition:
      "OOMKilled means that Linux killed a container's process for lack of memory. " +
      'Usually the container reached its memory limit, but the whole node can also run out.',
    example: 'oom',
  },
  {
    name: 'RuntimeClass',
    otherNames: ['runtime class'],
    definition:
      "A RuntimeClass selects how the runtime runs a pod's containers, such as in a sandbox. " +
      "A pod names it in runtimeClassName, and its node's runtime must be set up for it.",
  },
]
