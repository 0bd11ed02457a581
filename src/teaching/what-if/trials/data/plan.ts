// Finds an app's stores, and decides for each whether and how its data can be checked.
import type { Container, PersistentVolume, Pod, Secret } from '#engine/api/generated/core-v1'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import {
  type DatabaseServer,
  defaultDirectory,
  isBitnami,
  isWithin,
  locateData,
  mountsOf,
  settingOf,
  settingsText,
} from '#engine/lab/calls/data-directory'
import { databasePorts } from '#engine/lab/calls/protocol-ports'
import { mountedFilesOf, variablesOf } from '#engine/lab/calls/settings'
import { isStandIn } from '#engine/lab/calls/stand-in-images'
import { findServer, isClient } from '#engine/lab/calls/store-products'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { groupBy } from '#engine/std/group-by'
import type { DataLoss, DataStore } from '../../databases'
import { nameOf } from '../../report'
import { type AppObjects, workloadIdOf } from '../app-objects'
import { explainLoss } from './loss-text'
import { clientScripts, type DataScripts, fileScripts } from './scripts'

export interface DataPlan {
  readonly store: DataStore
  /** One for each pod. Undefined if nothing is written. The first scripts that work are used. */
  readonly writes?: readonly {
    readonly pod: Pod
    readonly value: string
    readonly choices: readonly DataScripts[]
    readonly loss: DataLoss
  }[]
}

interface Context {
  readonly objects: AppObjects
  /** The text to write. */
  readonly value: string
  /** In the copy of a real cluster, every program is a stand-in. */
  readonly isCopy: boolean
}

/** Matches the settings with which a server may copy its data from another workload. */
const replication =
  /(replica|slave)of|_MODE=(slave|replica|secondary)|replSet|pg_basebackup|wsrep|seed(s|_hosts)|cluster[-_](enabled|formation)|initial.cluster|ZOO\w*_SERVERS|(BROKER|NODE)_ID/i

export const unchecked = (store: DataStore, reason: string): DataStore => ({
  ...store,
  note: `The data of ${nameOf(store.workload)} wasn't checked, because ${reason}.`,
})

export function planRecords(context: Context): readonly DataPlan[] {
  const { objects } = context
  const live = objects.pods
    .all()
    .filter((pod) => !isPodTerminal(pod) && !pod.metadata.deletionTimestamp)
  const all = [...groupBy(live, workloadIdOf)]
    .filter(([id]) => !isSystemNamespace(id.split('/')[0]) && !id.includes('/Job/'))
    .map(([workload, pods]) => ({ workload, pods, ...inspect(pods[0] as Pod, objects) }))
  return all.flatMap(({ workload, pods, server, hasDatabasePort }): DataPlan[] => {
    if (!server) {
      const store = unchecked({ workload, role: 'database' }, 'its image is unknown')
      return hasDatabasePort ? [{ store }] : []
    }
    const pod = pods[0] as Pod
    if (isCache(pod, server)) {
      const note = `${nameOf(workload)} starts empty in each new pod. That isn't counted, but it loses data if it is more than a cache.`
      return [{ store: { workload, role: 'cache', note } }]
    }
    const plan = planRecord(pod, server, context)
    const hasPeers = all.filter((one) => one.server?.product === server.product).length > 1
    const isReplicated = replication.test(settingsText(server))
    if (pods.length === 1 && !(hasPeers && isReplicated)) return [plan]
    // A script or a sidecar may set up replication too.
    const { containers, initContainers } = pod.spec
    const isPlain = containers.length === 1 && !initContainers && !server.container.command
    if (isReplicated || !isPlain || !server.product.family || isStandIn(server.container))
      return [{ store: unchecked(plan.store, 'other pods may have copies of it') }]
    const note = `No setting copies data between the ${pods.length} pods of ${nameOf(workload)}, so one can't take another's place.`
    const writes = pods.flatMap(
      (one, at) =>
        planRecord(one, server, { ...context, value: `pod-${at}-${context.value}` }).writes ?? [],
    )
    // Records in a shared directory would overwrite each other.
    const isShared = plan.store.place && !workload.includes('/StatefulSet/')
    return [{ store: { ...plan.store, note }, writes: isShared ? writes.slice(0, 1) : writes }]
  })
}

/** Finds a pod's server, with the variables and files that it gets from ConfigMaps and Secrets. */
function inspect(pod: Pod, objects: AppObjects) {
  const { namespace = '' } = pod.metadata
  const callerOf = (container: Container) => ({
    ...pod,
    namespace,
    container,
    configMap: (name: string) => objects.configMaps.get(`${namespace}/${name}`),
    secret: (name: string) => objects.table<Secret>('Secret').get(`${namespace}/${name}`),
  })
  const containers = pod.spec.containers.map((container) => ({
    ...container,
    env: [...variablesOf(callerOf(container))].map(([name, { value }]) => ({ name, value })),
  }))
  const ports = objects.services
    .all()
    .flatMap((service) => (serviceSelects(service, pod.metadata) && service.spec.ports) || [])
    .map(({ port, targetPort }) => Number(targetPort) || port)
  const found = findServer(containers, ports)
  const files = found ? mountedFilesOf(callerOf(found.container)) : []
  const config = files
    .flatMap(({ from, text }) => (/\.(sql|js)$/.test(from.key) ? [] : text))
    .join('\n')
  const hasPort = [...databasePorts.values()].some((port) => ports.includes(port))
  return {
    server: found && { ...found, config },
    hasDatabasePort: hasPort && !containers.some(isClient),
  }
}

/** Redis is a cache if its persistence is off, or if neither a setting nor a volume asks for it. */
function isCache({ spec }: Pod, server: DatabaseServer): boolean {
  const { product, container } = server
  if (product.family !== 'redis') return product.role === 'cache'
  const appendOnly = settingOf(server, 'appendonly|AOF_ENABLED')
  const save = settingOf(server, '(?:--|^ *)save|RDB_POLICY')
  if (appendOnly === 'yes' || /^\d/.test(save ?? '')) return false
  const isOff = isBitnami(container) ? appendOnly === 'no' : save !== undefined
  return isOff || !mountsOf(spec, container).some(({ isLasting }) => isLasting)
}

/** Whether RabbitMQ's node name, which is part of its data directory, changes with each pod. */
function isNamedAfterPod({ spec }: Pod, server: DatabaseServer): boolean {
  if (server.product.family !== 'rabbitmq' || isBitnami(server.container) || spec.hostname)
    return false
  return !/NODENAME=.*@\w|MNESIA_DIR=/.test(settingsText(server))
}

function planRecord(
  pod: Pod,
  server: DatabaseServer,
  { objects, value, isCopy }: Context,
): DataPlan {
  const { product, container } = server
  const workload = workloadIdOf(pod)
  const directory = locateData(pod.spec, server)
  const { path = '', volume, hiddenMount } = directory ?? {}
  const mounts = mountsOf(pod.spec, container)
  const mount = volume && mounts.find(({ at }) => isWithin(path, at))
  const isPerHost = isNamedAfterPod(pod, server)
  const hostPaths = objects
    .table<PersistentVolume>('PersistentVolume')
    .all()
    .flatMap(({ spec: { claimRef, hostPath } }) =>
      hostPath && claimRef?.namespace === pod.metadata.namespace
        ? [[claimRef?.name ?? '', hostPath.path] as const]
        : [],
    )
  const place = mount?.isLasting &&
    !mount.subPathExpr &&
    !isPerHost && {
      volume: mount.name,
      path: `${mount.subPath ?? ''}/${path.slice(mount.at.length)}`,
      hostPaths,
    }
  const role = product.role ?? 'database'
  const store: DataStore = { workload, role, container: container.name, ...(place && { place }) }
  if (product.isVolatile) return { store: unchecked(store, 'it may keep messages only in memory') }

  // The simulated servers ignore most settings that move their data, but not `PGDATA`.
  const usual = defaultDirectory(server)
  const isFollowed = usual && path === (settingOf(server, 'PGDATA')?.replace(/\/$/, '') ?? usual)
  const client = isFollowed && !isCopy && !isStandIn(container) && clientScripts(server, value)
  // A stand-in lacks the image's `VOLUME`, and may be unable to create the image's directory.
  const isTransient = !volume && !mounts.some(({ isLasting }) => isLasting)
  const paths = [...(directory && !hiddenMount ? [path] : []), ...(isTransient ? ['/tmp'] : [])]
  const choices = [
    ...(client ? [client] : []),
    ...paths.map((at) => fileScripts(at, value, isPerHost)),
  ]
  if (choices.length === 0)
    return { store: unchecked(store, 'it is unclear whether its volume holds it') }
  const claimName = volume?.persistentVolumeClaim?.claimName
  const isOnHostPath = !!volume?.hostPath || hostPaths.some(([claim]) => claim === claimName)
  const loss = { workload, ...explainLoss(pod.spec, { directory, isOnHostPath, isPerHost }) }
  return { store, writes: [{ pod, value, choices, loss }] }
}
