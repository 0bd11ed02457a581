// The controllers that a default cluster doesn't need. Each is loaded and set up when the first
// object appears that it could act on.
import type { Pod } from '../../api/generated/core-v1'
import type { ResourceRef } from '../../api/object'
import {
  CONTROLLERREVISIONS,
  CRONJOBS,
  CSIDRIVERS,
  HORIZONTALPODAUTOSCALERS,
  JOBS,
  NODES,
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  PODS,
  STATEFULSETS,
  STORAGECLASSES,
  VOLUMEATTACHMENTS,
} from '../../api/resources'
import { LazyModule } from '../../sim/lazy-module'
import type { Controller } from './context'
import { trackingFinalizer } from './job/tracking-finalizer'

interface LazyOptions<T> {
  readonly module: LazyModule<T>
  readonly setup: (exports: T) => Controller['setup']
  /** The resources of which a first object starts the controller. */
  readonly triggers: readonly ResourceRef[]
  /** Selects the pods that start the controller too. Undefined if none does. */
  readonly isTriggerPod?: (pod: Pod) => boolean | undefined
  /** The controller's other informers, which can only be requested at the manager's start. */
  readonly reads: readonly ResourceRef[]
}

function lazyController<T>(name: string, options: LazyOptions<T>): Controller {
  const { module, setup, triggers, isTriggerPod, reads } = options
  return {
    name,
    setup(context) {
      const { env } = context
      const stores = triggers.map((ref) => context.informer(ref).store)
      const pods = isTriggerPod && context.informer(PODS).store
      for (const ref of reads) context.informer(ref)
      let hasStarted = false
      const start = () => {
        if (!hasStarted) env.whenDone(env.load(module), (exports) => setup(exports)(context)())
        hasStarted = true
      }
      return () => {
        for (const store of stores) store.addHandler({ onAdd: start })
        pods?.addHandler({ onAdd: (pod) => isTriggerPod?.(pod) && start() })
      }
    },
  }
}

export const statefulSetController = lazyController('statefulset-controller', {
  module: new LazyModule(() => import('./statefulset/controller')),
  setup: ({ setUpStatefulSets }) => setUpStatefulSets,
  triggers: [STATEFULSETS],
  reads: [CONTROLLERREVISIONS, PODS, PERSISTENTVOLUMECLAIMS],
})

export const jobController = lazyController('job-controller', {
  module: new LazyModule(() => import('./job/controller')),
  setup: ({ setUpJobs }) => setUpJobs,
  triggers: [JOBS],
  // A new leader must also release the pods of a Job that has been deleted.
  isTriggerPod: ({ metadata }) => metadata.finalizers?.includes(trackingFinalizer),
  reads: [],
})

export const cronJobController = lazyController('cronjob-controller', {
  module: new LazyModule(() => import('./cronjob/controller')),
  setup: ({ setUpCronJobs }) => setUpCronJobs,
  triggers: [CRONJOBS],
  reads: [JOBS],
})

export const podAutoscalerController = lazyController('horizontal-pod-autoscaler-controller', {
  module: new LazyModule(() => import('./pod-autoscaler/controller')),
  setup: ({ setUpPodAutoscaler }) => setUpPodAutoscaler,
  triggers: [HORIZONTALPODAUTOSCALERS],
  reads: [PODS],
})

const volumeModule = new LazyModule(() => import('./volume-controllers'))

export const volumeControllers: readonly Controller[] = [
  lazyController('persistentvolume-binder-controller', {
    module: volumeModule,
    setup: ({ setUpVolumeBinder }) => setUpVolumeBinder,
    triggers: [PERSISTENTVOLUMES, PERSISTENTVOLUMECLAIMS],
    reads: [STORAGECLASSES, PODS],
  }),
  lazyController('persistentvolume-attach-detach-controller', {
    module: volumeModule,
    setup: ({ setUpAttachDetach }) => setUpAttachDetach,
    triggers: [PERSISTENTVOLUMES, VOLUMEATTACHMENTS],
    reads: [PERSISTENTVOLUMECLAIMS, CSIDRIVERS, NODES, PODS],
  }),
  lazyController('persistentvolume-expander-controller', {
    module: volumeModule,
    setup: ({ setUpVolumeExpansion }) => setUpVolumeExpansion,
    triggers: [PERSISTENTVOLUMECLAIMS],
    reads: [],
  }),
  lazyController('ephemeral-volume-controller', {
    module: volumeModule,
    setup: ({ setUpEphemeralVolumes }) => setUpEphemeralVolumes,
    triggers: [],
    isTriggerPod: ({ spec }) => spec.volumes?.some(({ ephemeral }) => ephemeral),
    reads: [PERSISTENTVOLUMECLAIMS],
  }),
]
