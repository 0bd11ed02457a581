// Placeholder CRDs, which store the objects of an operator that doesn't run here.
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import { pluralOf } from '../../api/machinery/plural'
import type { KubeObject } from '../../api/object'
import { groupBy } from '../../std/group-by'
import { createLine, type IndexedApp, kubectl, listNames, type Obstacle } from './obstacle'

/** Marks a CRD, a Service or a subchart's ConfigMap that a remedy has created. */
export const placeholderLabel = 'kubarium.io/placeholder'
export const isPlaceholder = ({ metadata }: KubeObject): boolean =>
  metadata.labels?.[placeholderLabel] !== undefined

/** The kinds that only observe or back up an app, or provide a Secret, by their API group. */
const passiveKinds: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({
    'monitoring.coreos.com': /^((Service|Pod)Monitor|PrometheusRule|Probe|\w+Config)$/,
    'monitoring.googleapis.com': /Monitoring$|Rules$/,
    'operator.victoriametrics.com': /Scrape$|^VM(Rule|Probe)$/,
    'grafana.integreatly.org': /^Grafana./,
    'notification.toolkit.fluxcd.io': /^(Alert|Provider|Receiver)$/,
    'image.toolkit.fluxcd.io': /^Image/,
    'source.toolkit.fluxcd.io': /Repository$/,
    'cert-manager.io': /^(Certificate|(Cluster)?Issuer)$/,
    'networking.gke.io': /^ManagedCertificate$/,
    'external-secrets.io': /Secret(Store)?$/,
    'generators.external-secrets.io': /./,
    'bitnami.com': /^SealedSecret$/,
    'isindir.github.com': /^SopsSecret$/,
    'onepassword.com': /^OnePasswordItem$/,
    'secrets.doppler.com': /Secret$/,
    'secrets.hashicorp.com': /^Vault/,
    'secrets.infisical.com': /Secret$/,
    'secrets-store.csi.x-k8s.io': /^SecretProviderClass$/,
    'postgresql.cnpg.io': /Backup$/,
    'velero.io': /^(Backup|Schedule)$/,
    'volsync.backube': /^ReplicationSource$/,
  }),
)

export const groupOf = ({ apiVersion = '' }: KubeObject): string => apiVersion.split('/')[0] ?? ''

/** Whether an app has the same pods and routes without the object's operator. */
export const isPassive = (object: KubeObject): boolean =>
  passiveKinds.get(groupOf(object))?.test(object.kind ?? '') ?? false

/** Returns the objects of all placeholder CRDs. */
export const inactiveObjects = (app: IndexedApp): readonly KubeObject[] =>
  app
    .all<CustomResourceDefinition>('CustomResourceDefinition')
    .filter(isPlaceholder)
    .flatMap(({ spec }) => app.all(spec.names.kind).filter((one) => groupOf(one) === spec.group))

/** Returns one obstacle for each kind, which lasts as long as its objects do. */
export function inactiveObstacles(
  app: IndexedApp,
): readonly (Obstacle & { readonly kind: string })[] {
  const byKind = groupBy(inactiveObjects(app), (one) => `${one.kind}.${groupOf(one)}`)
  return [...byKind].map(([id, objects]) => {
    const [first] = objects as [KubeObject]
    const names = listNames(objects.map(({ metadata }) => metadata.name))
    const effect = isPassive(first) ? '' : ' Any pods or routes that it would create are missing.'
    return {
      id: `inactive ${id}`,
      kind: first.kind ?? '',
      title: `${first.kind} ${names} ${objects.length === 1 ? 'is' : 'are'} inactive.`,
      detail: `No operator here provides ${groupOf(first)}.${effect}`,
      ...(isPassive(first) && { isMinor: true }),
    }
  })
}

export interface RefusedKind {
  readonly kind: string
  readonly group: string
  readonly apiVersion: string
}

/** Returns the commands that define the kinds without a schema. Plural and scope are guessed. */
export function definitionLines(kinds: readonly RefusedKind[]): readonly string[] {
  const byName = groupBy(kinds, ({ kind, group }) => `${pluralOf(kind)}.${group}`)
  const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
  const lines = [...byName].map(([name, own]) => {
    const [{ kind, group }] = own as [RefusedKind]
    const versions = [...new Set(own.map(({ apiVersion }) => apiVersion.split('/')[1]))]
    const isProtected = /\.(k8s|kubernetes)\.io$/.test(name)
    const annotations = isProtected ? { 'api-approved.kubernetes.io': 'unapproved' } : undefined
    return createLine({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name, labels: { [placeholderLabel]: 'true' }, annotations },
      spec: {
        group,
        names: { kind, plural: pluralOf(kind) },
        scope: /^Cluster.|Clusterwide/.test(kind) ? 'Cluster' : 'Namespaced',
        versions: versions.map((version, index) => {
          return { name: version, served: true, storage: index === 0, schema: { openAPIV3Schema } }
        }),
      },
    })
  })
  return [...lines, kubectl('wait', '--for=condition=Established', 'crd', ...byName.keys())]
}
