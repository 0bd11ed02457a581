import type { Deployment, ReplicaSet } from '#engine/api/generated/apps-v1'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { type KubeObject, type ResourceRef, resourcePath } from '#engine/api/object'
import { DEPLOYMENTS, NAMESPACES, PODS, REPLICASETS, SERVICES } from '#engine/api/resources'
import type { ApiRequest } from '#engine/client/request'
import type { Random } from '#engine/sim/random'
import type { EtcdHistory } from '../checkers/etcd-history'
import type { InvariantReporter } from '../checkers/reporter'

const namespaces = ['default', 'team-a', 'team-b']
const apps = ['web', 'shop', 'blog']
const images = ['nginx:1.27', 'nginx:1.28', 'nginx:1.29', 'httpd:2.4']

/**
 * Builds a random API request that a user might send, based on the stored objects. Returns
 * undefined if there is no object to act on.
 */
export type WorkloadAction = (context: WorkloadContext, random: Random) => ApiRequest | undefined

interface WorkloadContext {
  readonly history: EtcdHistory
  readonly reporter: InvariantReporter
}

function stored<T extends KubeObject>({ history }: WorkloadContext, prefix: string): T[] {
  const found: T[] = []
  for (const [key, { value }] of history.state) {
    if (key.startsWith(prefix)) found.push(value as T)
  }
  return found
}

const pick = <T>(random: Random, from: readonly T[]): T | undefined =>
  from[random.below(Math.max(1, from.length))]

const isInWorkloadNamespace = ({ metadata }: KubeObject): boolean =>
  namespaces.includes(metadata.namespace ?? '')

export const anyStoredObject = <T extends KubeObject>(
  context: WorkloadContext,
  random: Random,
  prefix: string,
): T | undefined => pick(random, stored<T>(context, prefix).filter(isInWorkloadNamespace))

const anyDeployment = (context: WorkloadContext, random: Random) =>
  anyStoredObject<Deployment>(context, random, '/registry/deployments/')

function createRequest(ref: ResourceRef, namespace: string | undefined, body: object): ApiRequest {
  return { method: 'POST', path: resourcePath(ref, { namespace }), body }
}

export function patchRequest(ref: ResourceRef, { metadata }: KubeObject, body: object): ApiRequest {
  return {
    method: 'PATCH',
    path: resourcePath(ref, { namespace: metadata.namespace, name: metadata.name }),
    contentType: 'application/strategic-merge-patch+json',
    body,
  }
}

function deleteRequest(ref: ResourceRef, { metadata }: KubeObject, body?: object): ApiRequest {
  const where = { namespace: metadata.namespace, name: metadata.name }
  return { method: 'DELETE', path: resourcePath(ref, where), ...(body ? { body } : {}) }
}

/** Pods tolerate a lost node for only 5 s, so that evictions fit into a short run. */
const tolerations = ['not-ready', 'unreachable'].map((condition) => ({
  key: `node.kubernetes.io/${condition}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: 5,
}))

const podSpec = (image: string, random: Random) => ({
  tolerations,
  terminationGracePeriodSeconds: random.between(1, 10),
  containers: [
    {
      name: 'app',
      image,
      ports: [{ containerPort: 80 }],
      resources: { requests: { cpu: `${random.between(1, 4) * 50}m`, memory: '64Mi' } },
      ...(random.chance(500) ? { readinessProbe: { httpGet: { path: '/', port: 80 } } } : {}),
    },
  ],
})

/**
 * The actions that create objects. Every run enables them, because the other actions need objects
 * to act on.
 */
const createActions: Readonly<Record<string, WorkloadAction>> = {
  createNamespace: (_, random) => {
    const name = pick(random, namespaces.slice(1)) as string
    const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
    return createRequest(NAMESPACES, undefined, body)
  },
  createDeployment(_, random) {
    const name = pick(random, apps) as string
    const namespace = pick(random, namespaces) as string
    const strategy = random.chance(200)
      ? { type: 'Recreate' }
      : { rollingUpdate: { maxSurge: random.between(0, 2), maxUnavailable: random.between(1, 2) } }
    return createRequest(DEPLOYMENTS, namespace, {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace },
      spec: {
        replicas: random.below(6),
        strategy,
        revisionHistoryLimit: random.between(0, 3),
        selector: { matchLabels: { app: name } },
        template: {
          metadata: { labels: { app: name } },
          spec: podSpec(pick(random, images) as string, random),
        },
      },
    })
  },
  createService(_, random) {
    const name = pick(random, apps) as string
    const namespace = pick(random, namespaces) as string
    const type = random.chance(300) ? 'NodePort' : 'ClusterIP'
    return createRequest(SERVICES, namespace, {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace },
      spec: { type, selector: { app: name }, ports: [{ port: 80 }] },
    })
  },
}

/** The optional workload actions. Each run enables a random half of them. */
export const workloadActions: Readonly<Record<string, WorkloadAction>> = {
  scale(context, random) {
    const deployment = anyDeployment(context, random)
    return (
      deployment && patchRequest(DEPLOYMENTS, deployment, { spec: { replicas: random.below(7) } })
    )
  },
  changeImage(context, random) {
    const deployment = anyDeployment(context, random)
    const containers = [{ name: 'app', image: pick(random, images) }]
    return (
      deployment &&
      patchRequest(DEPLOYMENTS, deployment, { spec: { template: { spec: { containers } } } })
    )
  },
  deleteDeployment(context, random) {
    const deployment = anyDeployment(context, random)
    const propagationPolicy = pick(random, ['Background', 'Foreground'])
    const body = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy }
    return deployment && deleteRequest(DEPLOYMENTS, deployment, body)
  },
  deleteReplicaSet(context, random) {
    const rs = anyStoredObject<ReplicaSet>(context, random, '/registry/replicasets/')
    return rs && deleteRequest(REPLICASETS, rs)
  },
  deleteService(context, random) {
    const service = anyStoredObject<Service>(context, random, '/registry/services/specs/')
    return service?.spec.selector && deleteRequest(SERVICES, service)
  },
  deletePod(context, random) {
    const pod = anyStoredObject<Pod>(context, random, '/registry/pods/')
    return pod && deleteRequest(PODS, pod)
  },
  /** Relabels a pod so that its ReplicaSet releases it and creates a replacement. */
  orphanPod(context, random) {
    const pod = anyStoredObject<Pod>(context, random, '/registry/pods/')
    if (!pod?.metadata.labels?.app || pod.metadata.deletionTimestamp) return undefined
    context.reporter.sometimes('a pod was orphaned by a label')
    return patchRequest(PODS, pod, { metadata: { labels: { app: 'debug' } } })
  },
  createPod(_, random) {
    const namespace = pick(random, namespaces) as string
    const name = `single-${random.below(3)}`
    return createRequest(PODS, namespace, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace, labels: { app: 'single' } },
      spec: podSpec(pick(random, images) as string, random),
    })
  },
  deleteNamespace(context, random) {
    const name = pick(random, namespaces.slice(1)) as string
    const hasPods = stored<Pod>(context, `/registry/pods/${name}/`).length > 0
    if (hasPods) context.reporter.sometimes('a namespace with pods was deleted')
    return deleteRequest(NAMESPACES, { metadata: { name } } as KubeObject)
  },
}

const createActionNames = Object.keys(createActions)

/** Builds a request that creates a random Namespace, Deployment or Service. */
export function randomCreateRequest(
  context: WorkloadContext,
  random: Random,
): ApiRequest | undefined {
  return createActions[pick(random, createActionNames) as string]?.(context, random)
}
