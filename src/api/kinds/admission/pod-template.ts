import type {
  Affinity,
  Container,
  Pod,
  PodSpec,
  PodStatus,
  ServiceAccount,
} from '../../generated/core-v1'
import type { PriorityClass } from '../../generated/scheduling-v1'
import type { KubeObject, ResourceRef } from '../../object'
import { MIRROR_POD_ANNOTATION } from '../pod/annotations'
import { each, within } from '../sharing'

/**
 * What became of a spec when a pod with it was admitted. A controller sends the same spec for every
 * pod of a template, a DaemonSet's apart from the node that each pod is for. What the server makes of
 * it differs in nothing but that and the name of the token's volume: only the first pod's goes through
 * defaults, admission and validation.
 */
export interface AdmittedTemplate {
  readonly sent: PodSpec
  /** As it was stored, but for the token's volume and its mounts. */
  readonly spec: PodSpec
  readonly status: PodStatus
  readonly account: ServiceAccount | undefined
  readonly priorityClass: PriorityClass | undefined
}

interface Context {
  readonly resource: ResourceRef
  readonly namespace: string | undefined
  readonly lookups: {
    serviceAccount(namespace: string, name: string): ServiceAccount | undefined
    priorityClass(name: string | undefined): PriorityClass | undefined
  }
}

/**
 * Caches the admitted spec of a pod template, keyed weakly by the `containers` array that was sent,
 * which a workload's pods share. Without this cache, `bench fleet-300` takes 10 to 20 % more CPU
 * time when warm.
 */
const admittedTemplateCache = new WeakMap<object, AdmittedTemplate>()

/** What a body's spec became before, if what was looked up for it then is still the same. */
export function admittedTemplate(body: unknown, context: Context): AdmittedTemplate | undefined {
  if (!isForPods(context)) return undefined
  const { spec: sent, metadata } = (body ?? {}) as Partial<Pod>
  const template = sent?.containers && admittedTemplateCache.get(sent.containers)
  if (!template || !isAlike(sent, template.sent)) return undefined
  if (metadata?.annotations?.[MIRROR_POD_ANNOTATION] !== undefined) return undefined
  const { account, priorityClass } = lookUp(sent, template.spec, context)
  const isSame = account === template.account && priorityClass === template.priorityClass
  return isSame ? template : undefined
}

/**
 * Keeps what became of a pod's spec, unless that depends on its metadata or its runtime class, or has
 * no token volume.
 */
export function rememberTemplate(
  decoded: KubeObject,
  admitted: KubeObject,
  context: Context,
): void {
  if (!isForPods(context)) return
  const { spec: sent } = decoded as Pod
  const { spec, status } = admitted as Pod
  const volumes = spec.volumes ?? []
  const token = volumes.at(-1)
  if (!status || !token || volumes.length === (sent.volumes?.length ?? 0)) return
  if (!isOfNodes(spec.affinity) || spec.topologySpreadConstraints || spec.runtimeClassName) return
  if (volumes.some((volume) => volume.ephemeral)) return
  const withoutMount = (container: Container): Container =>
    within(container, 'volumeMounts', (list) => list.filter(({ name }) => name !== token.name))
  let bare: PodSpec = { ...spec, volumes: volumes.slice(0, -1) }
  bare = within(bare, 'containers', (list) => each(list, withoutMount))
  bare = within(bare, 'initContainers', (list) => each(list, withoutMount))
  admittedTemplateCache.set(sent.containers, {
    sent,
    spec: bare,
    status,
    ...lookUp(sent, spec, context),
  })
}

/** The very same parts, but for the nodes that the pods may run on. */
function isAlike(sent: PodSpec, other: PodSpec): boolean {
  if (sent === other) return true
  const keys = Object.keys(sent) as (keyof PodSpec)[]
  if (keys.length !== Object.keys(other).length || !isOfNodes(sent.affinity)) return false
  return keys.every((key) =>
    key === 'affinity' ? Object.hasOwn(other, key) : sent[key] === other[key],
  )
}

/** Affinity to pods may take values from the pod's own labels. */
function isOfNodes(affinity: Affinity | null | undefined): boolean {
  return affinity?.podAffinity === undefined && affinity?.podAntiAffinity === undefined
}

function isForPods({ resource }: Context): boolean {
  return resource.resource === 'pods' && resource.group === ''
}

function lookUp(sent: PodSpec, spec: PodSpec, { namespace = '', lookups }: Context) {
  return {
    account: lookups.serviceAccount(namespace, spec.serviceAccountName ?? ''),
    priorityClass: lookups.priorityClass(sent.priorityClassName || undefined),
  }
}
