// The apps of the narrator's swarm. A seed's names decide their order in every sorted list.
import { callsAnnotation } from '#engine/lab/calls/annotation'

export interface Apps {
  /** A Deployment with a Service, which has the visitors. */
  readonly web: string
  /** A Deployment with a claim, which calls that Service. */
  readonly store: string
  /** A StatefulSet with claims. */
  readonly db: string
  /** A pod without a controller. */
  readonly bare: string
}

export interface AppShape {
  readonly replicas: number
  readonly image: string
}

export const appNames: readonly Apps[] = [
  { web: 'web', store: 'files', db: 'db', bare: 'alone' },
  { web: 'front', store: 'zfiles', db: 'zdb', bare: 'solo' },
]

const workload = (
  kind: string,
  name: string,
  { replicas, image }: AppShape,
  rest: { spec?: object; pod?: object; annotations?: object } = {},
) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name }, annotations: rest.annotations },
      spec: { containers: [{ name: 'main', image }], ...rest.pod },
    },
    ...rest.spec,
  },
})

const claim = (name: string) => ({
  metadata: { name },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
})

export const webOf = ({ web }: Apps, shape: AppShape): object => workload('Deployment', web, shape)

export const dbOf = ({ db }: Apps, shape: AppShape): object =>
  workload('StatefulSet', db, shape, {
    spec: { serviceName: db, volumeClaimTemplates: [claim('data')] },
  })

export const bareOf = ({ bare }: Apps): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: bare },
  spec: { containers: [{ name: 'main', image: 'nginx:1.27' }] },
})

export const twinNamespace = 'dev'

/** A namespace whose Deployment and pod have the names of those in `default`. */
export const twinsOf = (apps: Apps, shape: AppShape): readonly object[] => [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: twinNamespace } },
  { ...webOf(apps, shape), metadata: { name: apps.web, namespace: twinNamespace } },
  { ...bareOf(apps), metadata: { name: apps.bare, namespace: twinNamespace } },
]

/** It lets in only pods with the label `client`, and so drops the visitors. */
export const policyOf = ({ web }: Apps, client: string | undefined): object => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: web },
  spec: {
    podSelector: { matchLabels: { app: web } },
    ingress: client ? [{ from: [{ podSelector: { matchLabels: { app: client } } }] }] : [],
  },
})

export function objectsOf(apps: Apps): readonly object[] {
  const { web, store } = apps
  const shape = { replicas: 1, image: 'nginx:1.27' }
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: store } }]
  const annotations = { [callsAnnotation]: `${web}:80` }
  return [
    webOf(apps, { ...shape, replicas: 3 }),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: web },
      spec: { selector: { app: web }, ports: [{ port: 80 }] },
    },
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...claim(store) },
    workload('Deployment', store, shape, { pod: { volumes }, annotations }),
    dbOf(apps, shape),
    bareOf(apps),
  ]
}

export const applyLine = (...objects: readonly object[]): string =>
  `kubectl apply -f - <<'END'\n${objects.map((one) => JSON.stringify(one)).join('\n')}\nEND`
