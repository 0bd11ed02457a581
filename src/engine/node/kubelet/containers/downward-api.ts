// The downward API. Follows the kubelet's `podFieldSelectorRuntimeValue` and
// `pkg/volume/downwardapi`.
import type {
  Container,
  DownwardAPIVolumeFile,
  Pod,
  ResourceFieldSelector,
} from '../../../api/generated/core-v1'
import { mustQuantity, quantityMilliValue, quantityValue } from '../../../api/machinery/quantity'
import { containerNamed, containersOf } from '../pod-view'

type ResourceList = { readonly [name: string]: string | number }

/** The values that the downward API exposes about the pod's node and addresses. */
export interface DownwardContext {
  /** The pod's IP addresses. Undefined until the pod has a sandbox. */
  readonly podIps?: readonly string[]
  readonly hostIps: readonly string[]
  readonly nodeName: string
  /**
   * The node's allocatable resources, which stand in for the limits of a container that has none.
   */
  readonly allocatable: ResourceList
}

type Field = (pod: Pod, context: DownwardContext) => string | undefined

const fields: ReadonlyMap<string, Field> = new Map<string, Field>([
  ['metadata.name', ({ metadata }) => metadata.name],
  ['metadata.namespace', ({ metadata }) => metadata.namespace],
  ['metadata.uid', ({ metadata }) => metadata.uid],
  ['spec.nodeName', (_, { nodeName }) => nodeName],
  ['spec.serviceAccountName', ({ spec }) => spec?.serviceAccountName],
  ['status.hostIP', (_, { hostIps }) => hostIps[0]],
  ['status.hostIPs', (_, { hostIps }) => hostIps.join()],
  ['status.podIP', (_, { podIps }) => podIps?.[0]],
  ['status.podIPs', (_, { podIps }) => podIps?.join()],
])

/** Returns the value of a `fieldRef` path as a string; empty if the pod has no such field. */
export function podField(pod: Pod, path: string, context: DownwardContext): string {
  const field = fields.get(path)
  if (field) return field(pod, context) ?? ''
  const [, map, key = ''] = /^metadata\.(labels|annotations)\['(.+)'\]$/.exec(path) ?? []
  return pod.metadata[map as 'labels' | 'annotations']?.[key] ?? ''
}

/**
 * Returns the request or limit that a `resourceFieldRef` selects, in units of its divisor.
 * Undefined if the pod has no such container.
 */
export function resourceFieldValue(
  pod: Pod,
  defaultContainer: Container | undefined,
  ref: ResourceFieldSelector,
  { allocatable }: DownwardContext,
): string | undefined {
  const container = ref.containerName ? containerNamed(pod, ref.containerName) : defaultContainer
  if (!container) return undefined
  const [section = '', name = ''] = [ref.resource.split('.')[0], ref.resource.replace(/^\w+\./, '')]
  const { limits, requests } = container.resources ?? {}
  const declared = (section === 'limits' ? limits : requests)?.[name] ?? '0'
  const isUnlimited = section === 'limits' && quantityMilliValue(mustQuantity(declared)) === 0
  const ceiling = pod.spec?.resources?.limits?.[name] ?? allocatable[name]
  const quantity = mustQuantity(isUnlimited ? (ceiling ?? declared) : declared)
  const divisor = mustQuantity(ref.divisor === undefined || ref.divisor === '0' ? '1' : ref.divisor)
  if (name === 'cpu')
    return String(Math.ceil(quantityMilliValue(quantity) / quantityMilliValue(divisor)))
  return String(Math.ceil(quantityValue(quantity) / Math.max(1, quantityValue(divisor))))
}

/** Returns the contents of a downwardAPI volume's files, by relative path. */
export function downwardFiles(
  items: readonly DownwardAPIVolumeFile[],
  pod: Pod,
  context: DownwardContext,
): { readonly [path: string]: string } {
  const files: { [path: string]: string } = Object.create(null)
  for (const { path, fieldRef, resourceFieldRef } of items) {
    const mapName = /^metadata\.(labels|annotations)$/.exec(fieldRef?.fieldPath ?? '')?.[1]
    if (mapName) files[path] = formatMap(pod.metadata[mapName as 'labels' | 'annotations'])
    else if (fieldRef) files[path] = podField(pod, fieldRef.fieldPath, context)
    else if (resourceFieldRef) {
      files[path] = resourceFieldValue(pod, containersOf(pod)[0], resourceFieldRef, context) ?? ''
    }
  }
  return files
}

/** Formats labels or annotations as `app="web"`, one per line, sorted by key. */
function formatMap(map: { readonly [name: string]: string } = {}): string {
  const names = Object.keys(map).sort()
  return names.map((name) => `${name}=${JSON.stringify(map[name])}`).join('\n')
}
