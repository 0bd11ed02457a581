// The table of additions, in the order of the menu.
import type { Service } from '#engine/api/generated/core-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { typeOf } from '#engine/explain/references/object-type'
import { WORKLOAD_TYPES } from '#engine/explain/references/pod-template'
import { assert } from '#engine/std/assert'
import type { App, Offer } from './addition'
import { AppIndex } from './app-index'
import { type AdditionEntry, planOf } from './draft'
import { databases } from './file/database'
import { oneOffJob, scheduledJob } from './file/job'
import { newNamespace } from './file/namespace'
import { daemonSet, singlePod, statefulSet, worker } from './file/pods'
import { webApps } from './file/web-app'
import { namesOfKind } from './kind-names'
import { quota } from './namespace/quota'
import { ingressPath } from './service/ingress'
import { serviceTypes } from './service/service-type'
import { workloadOf } from './workload'
import { address, hostNameHint } from './workload/address'
import { autoscaler } from './workload/autoscaler'
import { disruptionBudget } from './workload/budget'
import { configuration } from './workload/configuration'
import { connections } from './workload/connection'
import { containers } from './workload/containers'
import { disk } from './workload/disk'
import { healthChecks } from './workload/health-check'
import { networkPolicy } from './workload/network-policy'
import { permissions } from './workload/permissions'
import { resources } from './workload/resources'

/** The kinds of the cluster's objects that the additions read. */
export const LIVE_KINDS: readonly string[] = [
  ...WORKLOAD_TYPES,
  ...`ConfigMap HorizontalPodAutoscaler HTTPRoute Ingress IngressClass LimitRange Namespace
  NetworkPolicy Node PersistentVolumeClaim PodDisruptionBudget ResourceQuota Role RoleBinding Secret
  Service ServiceAccount StorageClass`.split(/\s+/),
]

const toFile = [
  webApps,
  databases,
  worker,
  singlePod,
  oneOffJob,
  scheduledJob,
  daemonSet,
  newNamespace,
  statefulSet,
]
const toWorkload = [
  address,
  hostNameHint,
  configuration,
  disk,
  healthChecks,
  resources,
  connections,
  containers,
  autoscaler,
  disruptionBudget,
  permissions,
  networkPolicy,
]
const toService = [serviceTypes, ingressPath]

function entriesFor(appIndex: AppIndex, target: number | undefined): readonly AdditionEntry[] {
  if (target === undefined) return toFile.flatMap((addition) => addition(appIndex))
  const workload = appIndex.workloads.find(({ index }) => index === target)
  if (workload) return toWorkload.flatMap((addition) => addition(appIndex, workload))
  const object = appIndex.app.file[target]
  const type = object && typeOf(object)
  if (type === 'Service')
    return toService.flatMap((addition) => addition(appIndex, object as Service, target))
  return object && type === 'Namespace' ? [quota(appIndex, object.metadata.name, target)] : []
}

/** Whether an object has additions. This is much cheaper than listing them. */
export const hasOffers = (object: KubeObject): boolean =>
  ['Service', 'Namespace'].includes(typeOf(object)) || workloadOf(object) !== undefined

/** Caches each app's index, so that building a menu reads the file once, and not once for each object. */
const appIndexCache = new WeakMap<App, AppIndex>()

/** Whether a later object in the file has the same type and name, and so overwrites this object at Apply. */
function isReplaced({ file }: App, index: number): boolean {
  const [first, ...later] = file.slice(index).map((object) => `${typeOf(object)} ${keyOf(object)}`)
  return later.some((id) => id === first)
}

/**
 * Returns the additions to the object `app.file[target]`, or without a target those to the file. A
 * disabled offer has no plan.
 */
export function offersFor(app: App, target?: number): readonly Offer[] {
  const replaced =
    target !== undefined && isReplaced(app, target) && 'A later object has the same name'
  const appIndex = appIndexCache.get(app) ?? new AppIndex(app)
  appIndexCache.set(app, appIndex)
  return entriesFor(appIndex, target).map(({ draft, kinds = [], disabled, ...entry }) => ({
    ...entry,
    kindNames: kinds.flatMap(namesOfKind),
    disabled: replaced || disabled || undefined,
    plan() {
      assert(!replaced && !disabled, `the addition ${entry.id} is disabled`)
      return planOf(draft(), app.file.length)
    },
  }))
}
