import type { ApiRequest } from '#engine/client/request'
import type { Random } from '#engine/sim/random'

const apis = [
  ['/api/v1', ['pods', 'services', 'events', 'endpoints', 'configmaps', 'secrets']],
  ['/api/v1', ['serviceaccounts', 'limitranges', 'resourcequotas', 'podtemplates']],
  ['/apis/apps/v1', ['deployments', 'replicasets', 'statefulsets', 'daemonsets']],
  ['/apis/batch/v1', ['jobs', 'cronjobs']],
  ['/apis/policy/v1', ['poddisruptionbudgets']],
  ['/apis/autoscaling/v2', ['horizontalpodautoscalers']],
  ['/apis/networking.k8s.io/v1', ['ingresses', 'networkpolicies']],
  ['/apis/discovery.k8s.io/v1', ['endpointslices']],
  ['/apis/coordination.k8s.io/v1', ['leases']],
] as const
const clusterScoped = ['/api/v1/nodes', '/api/v1/namespaces', '/api/v1/componentstatuses']
const paths = [
  '/',
  '/api',
  '/apis',
  '/api/v1',
  '/apis/apps/v1',
  '/version',
  '/healthz',
  '/readyz',
  '/livez',
  '/openapi/v3',
  '/openapi/v3/apis/apps/v1',
  '/no/such/path',
]
const table = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json'

const pick = <T>(random: Random, from: readonly T[]): T => from[random.below(from.length)] as T

/** Values from a recent list of pods, so that random requests can refer to things that exist. */
export interface RequestHints {
  /** The listed pods, as `namespace/name`. */
  readonly pods: readonly string[]
  /** The resourceVersion of a recent pod list. */
  readonly resourceVersion: string
  readonly continue: string | undefined
}

function collectionPath(random: Random): string {
  if (random.chance(150)) return pick(random, clusterScoped)
  const [root, resources] = pick(random, apis)
  const resource = pick(random, resources)
  if (random.chance(500)) return `${root}/${resource}`
  return `${root}/namespaces/${pick(random, ['default', 'kube-system', 'nowhere'])}/${resource}`
}

function randomPodPath(random: Random, { pods }: RequestHints): string {
  const [namespace, name] = (
    pods.length > 0 && random.chance(900) ? pick(random, pods) : 'default/nobody'
  ).split('/')
  return `/api/v1/namespaces/${namespace}/pods/${name}`
}

function listQuery(random: Random, hints: RequestHints): { [name: string]: string } {
  const { resourceVersion } = hints
  const queries: { [name: string]: string }[] = [
    {},
    {},
    { resourceVersion: '0' },
    { resourceVersion },
    { resourceVersion, resourceVersionMatch: 'Exact' },
    { limit: '2' },
    { labelSelector: 'app=web' },
    { fieldSelector: 'metadata.name=web' },
    hints.continue ? { limit: '2', continue: hints.continue } : { limit: '1' },
    { resourceVersion: String(Number(resourceVersion) + 5) },
  ]
  return pick(random, queries)
}

const manifest = (kind: string, apiVersion: string, spec: object) => ({
  apiVersion,
  kind,
  metadata: { generateName: 'tried-' },
  spec,
})
const template = {
  metadata: { labels: { app: 'tried' } },
  spec: { containers: [{ name: 'c', image: 'nginx' }] },
}
const service = { type: 'NodePort', selector: { app: 'tried' }, ports: [{ port: 80 }] }
const creations = [
  ['/api/v1/namespaces/default/pods', manifest('Pod', 'v1', template.spec)],
  ['/api/v1/namespaces/default/services', manifest('Service', 'v1', service)],
  [
    '/apis/apps/v1/namespaces/default/deployments',
    manifest('Deployment', 'apps/v1', {
      replicas: 3,
      selector: { matchLabels: { app: 'tried' } },
      template,
    }),
  ],
  ['/api/v1/namespaces', manifest('Namespace', 'v1', {})],
  [
    '/api/v1/namespaces/default/events',
    {
      ...manifest('Event', 'v1', {}),
      spec: undefined,
      involvedObject: { namespace: 'default' },
      reason: 'Tried',
    },
  ],
] as const

function dryRun(random: Random, hints: RequestHints): ApiRequest {
  const query = { dryRun: 'All' }
  const web = '/apis/apps/v1/namespaces/default/deployments/web'
  const merge = 'application/merge-patch+json'
  const scale = { spec: { replicas: 1 } }
  const applied = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { replicas: 4, selector: { matchLabels: { app: 'web' } }, template },
  }
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction' }
  const podPath = randomPodPath(random, hints)
  const name = podPath.slice(podPath.lastIndexOf('/') + 1)
  const [path, body] = pick(random, creations)
  const requests: ApiRequest[] = [
    { method: 'POST', path, body, query },
    { method: 'POST', path, body, query },
    { method: 'PATCH', path: web, body: scale, contentType: merge, query },
    { method: 'PATCH', path: `${web}/scale`, body: scale, contentType: merge, query },
    {
      method: 'PATCH',
      path: web,
      body: JSON.stringify(applied),
      contentType: 'application/apply-patch+yaml',
      query: { ...query, fieldManager: 'tried', force: 'true' },
    },
    { method: 'DELETE', path: web, query },
    { method: 'DELETE', path: podPath, query },
    { method: 'DELETE', path: '/api/v1/namespaces/default/pods', query },
    { method: 'DELETE', path: '/api/v1/namespaces/default', query },
    {
      method: 'POST',
      path: `${podPath}/eviction`,
      body: { ...eviction, metadata: { name } },
      query,
    },
    {
      method: 'PUT',
      path: '/api/v1/namespaces/default/finalize',
      body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' }, spec: {} },
      query,
    },
    {
      method: 'POST',
      path: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
      body: {
        apiVersion: 'authorization.k8s.io/v1',
        kind: 'SelfSubjectAccessReview',
        spec: { resourceAttributes: { verb: 'list', resource: 'pods' } },
      },
    },
  ]
  return pick(random, requests)
}

/**
 * Returns a random request that changes nothing and has a single response: a get, a list, a log or
 * a dry run.
 */
export function randomReadOnlyRequest(random: Random, hints: RequestHints): ApiRequest {
  const accept = random.chance(200) ? { accept: table } : {}
  switch (random.below(6)) {
    case 0:
      return { method: 'GET', path: pick(random, paths) }
    case 1:
      return { method: 'GET', path: randomPodPath(random, hints), ...accept }
    case 2:
      return {
        method: 'GET',
        path: `${randomPodPath(random, hints)}/log`,
        query: random.chance(300) ? { previous: 'true' } : { tailLines: '3' },
      }
    case 3:
      return dryRun(random, hints)
    default:
      return {
        method: 'GET',
        path: collectionPath(random),
        query: listQuery(random, hints),
        ...accept,
      }
  }
}

/** Returns a random streaming request: a watch, or a log with `follow`. */
export function randomWatch(random: Random, hints: RequestHints): ApiRequest {
  if (random.chance(200)) {
    return { method: 'GET', path: `${randomPodPath(random, hints)}/log`, query: { follow: 'true' } }
  }
  const { resourceVersion } = hints
  const queries: { [name: string]: string }[] = [
    {},
    { resourceVersion },
    { resourceVersion, allowWatchBookmarks: 'true' },
    { resourceVersion: '0', timeoutSeconds: '20' },
    { resourceVersion: '1' },
    { resourceVersion: String(Number(resourceVersion) + 100_000) },
    { fieldSelector: 'spec.nodeName=worker-1' },
    { labelSelector: 'app=web', allowWatchBookmarks: 'true' },
    {
      sendInitialEvents: 'true',
      resourceVersionMatch: 'NotOlderThan',
      allowWatchBookmarks: 'true',
    },
  ]
  const query = pick(random, queries)
  const path = query.fieldSelector ? '/api/v1/pods' : collectionPath(random)
  return { method: 'GET', path, query: { ...query, watch: 'true' } }
}
