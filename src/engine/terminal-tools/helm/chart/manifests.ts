// Splits rendered templates into manifests and hooks, and orders them. Helm's `SortManifests`.

import { compareText } from '../../../std/go-text'
import type { WarningSink } from './coalesce'
import { decodeStruct, type Struct } from './decode'
import { withContext } from './error'

/** YAML from a chart, with the path of its template, such as `web/templates/service.yaml`. */
export interface ChartYaml {
  readonly path: string
  readonly manifest: string
}

/** The fields that Helm reads from a document. Absent ones are empty. */
export interface Head {
  readonly apiVersion: string
  readonly kind: string
  readonly name: string
  readonly annotations: { readonly [key: string]: string }
}

export type ChartManifest = ChartYaml & Head

/** A hook, with the field names of a stored release. */
export interface Hook extends ChartYaml {
  readonly name: string
  readonly kind: string
  readonly events: readonly string[]
  readonly weight?: number
  readonly delete_policies?: readonly string[]
  readonly output_log_policies?: readonly string[]
}

export const installOrder: readonly string[] = `PriorityClass Namespace NetworkPolicy ResourceQuota
  LimitRange PodSecurityPolicy PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap
  StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole
  ClusterRoleList ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding
  RoleBindingList Service DaemonSet Pod ReplicationController ReplicaSet Deployment
  HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService
  MutatingWebhookConfiguration ValidatingWebhookConfiguration`.split(/\s+/)

/** The reverse of `installOrder`, except that Services still come before the workloads. */
export const uninstallOrder: readonly string[] = installOrder
  .filter((kind) => kind !== 'Service')
  .reverse()
  .flatMap((kind) => (kind === 'CronJob' ? ['Service', kind] : kind))

/** A stable sort. Kinds that aren't in `order` come last, alphabetically. */
export function sortByKind<T extends { readonly kind: string }>(
  items: readonly T[],
  order: readonly string[],
): T[] {
  const rank = ({ kind }: T): number => (order.includes(kind) ? order.indexOf(kind) : order.length)
  return [...items].sort((a, b) => rank(a) - rank(b) || compareText(a.kind, b.kind))
}

/**
 * Helm's `SplitManifests`. It also splits at `---apiVersion: v1`, on which charts rely. Only the
 * last document keeps its trailing whitespace.
 */
export function splitManifests(text: string): string[] {
  const documents = text.trimStart().split(/(?:^|\n)---\s*/)
  return documents
    .map((document, index) => (index < documents.length - 1 ? document.trimEnd() : document))
    .filter((document) => document !== '')
}

export function joinManifests(sources: readonly ChartYaml[]): string {
  return sources.map(({ path, manifest }) => `---\n# Source: ${path}\n${manifest}\n`).join('')
}

const headStruct: Struct = {
  name: 'util.SimpleHead',
  fields: {
    apiVersion: 'string',
    kind: 'string',
    metadata: { name: 'struct', fields: { name: 'string', annotations: 'map[string]string' } },
  },
}

const emptyHead: Head = { apiVersion: '', kind: '', name: '', annotations: {} }

/** Throws if the document isn't valid YAML. Undefined if it has only comments. */
export function parseHead(document: string): Head | undefined {
  const decoded = decodeStruct<{ metadata?: object }>(document, headStruct)
  if (!decoded) return undefined
  const { metadata, ...type } = decoded
  return { ...emptyHead, ...type, ...metadata }
}

const hookEvent = /^((pre|post)-(install|upgrade|rollback|delete)|test)$/

/** Returns the documents of rendered templates in the order of installation. */
export function sortManifests(
  sources: readonly ChartYaml[],
  log: WarningSink,
): { manifests: ChartManifest[]; hooks: Hook[] } {
  const documents = sources.flatMap(({ path, manifest: text }) =>
    splitManifests(text).map((manifest) => {
      const head = withContext(`YAML parse error on ${path}`, () => parseHead(manifest))
      return { ...(head ?? emptyHead), path, manifest }
    }),
  )
  const manifests: ChartManifest[] = []
  const hooks: Hook[] = []
  for (const document of sortByKind(documents, installOrder)) {
    const hook = hookOf(document)
    if (!hook) manifests.push(document)
    else if (hook.events.every((event) => hookEvent.test(event))) hooks.push(hook)
    else log?.(`level=INFO msg="skipping unknown hooks" hookTypes=${hook.events.join()}`)
  }
  return { manifests, hooks }
}

function hookOf({ annotations, apiVersion: _, ...document }: ChartManifest): Hook | undefined {
  const [events, deletion, logging] = ['', '-delete-policy', '-output-log-policy'].map((suffix) =>
    annotations[`helm.sh/hook${suffix}`]?.split(',').map((word) => word.trim().toLowerCase()),
  )
  if (!events) return undefined
  const weight = Number(annotations['helm.sh/hook-weight']?.match(/^[-+]?\d+$/)?.[0] ?? 0)
  return {
    ...document,
    events: events.map((event) => (event === 'test-success' ? 'test' : event)),
    ...(weight !== 0 && { weight }),
    ...(deletion && { delete_policies: deletion }),
    ...(logging && { output_log_policies: logging }),
  }
}
