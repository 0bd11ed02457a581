// What the picture of `image` draws: the version in the registry, on each worker and in each pod.
import type { Container, Node, Pod } from '#engine/api/generated/core-v1'
import { isPrivateImage } from '#engine/api/images/private-image'
import type { ImageInspection } from '#engine/lab/inspections/image'
import { groupBy } from '#engine/std/group-by'
import type { Tone } from '../../../kinds/kind'
import { containerViews } from '../../../kinds/pod/container-view'

/** With more lines than this, workers that look alike share a row. */
const SEPARATE_LINES_MAX = 3

/** What a pod's container runs. */
export interface RunningImage {
  /** Undefined unless it has started from the picture's image. */
  readonly digest?: string | undefined
  /** Undefined unless its spec names another image, as during a rollout. */
  readonly otherImage?: string | undefined
  /** Undefined while it runs. */
  readonly status?: { readonly word: string; readonly tone: Tone } | undefined
}

export interface WorkerRow {
  /** Empty for the pods that have no node yet. */
  readonly nodes: readonly string[]
  readonly cache: { readonly digest: string } | 'none' | 'unknown'
  /** Whether the pull policy makes the kubelet start the next container without contacting the registry. */
  readonly skipsPull: boolean
  readonly groups: readonly { readonly run: RunningImage; readonly pods: readonly Pod[] }[]
}

export interface ImageModel {
  /** The policy of the pods, which admission may have changed, or else the template's. */
  readonly policy: string
  readonly rows: readonly WorkerRow[]
  /** The newest digest among those drawn. Undefined if all are the same, or if their order is unknown. */
  readonly newest: string | undefined
  /** The digest on the user's computer. Undefined if it has no such image, or the same one as the registry. */
  readonly computer: string | undefined
  /** The kubelet's message for a pod that can't get the image. Undefined if there is none. */
  readonly failure: string | undefined
}

interface Input {
  /** The container whose `image` field is highlighted, from the workload's template or from the single pod. */
  readonly container: Container
  readonly pods: readonly Pod[]
  readonly nodes: readonly Node[]
  readonly offMachines: readonly string[]
  /** Undefined on a real cluster, and while the page hides explanations. */
  readonly inspection: ImageInspection | undefined
}

const viewOf = (pod: Pod, name: string) =>
  containerViews(pod).find(({ container }) => container.name === name)

const isImageFailure = (word: string) => word.includes('Image')

function runOf(pod: Pod, { container: { name, image }, offMachines }: Input): RunningImage {
  const { container, word, tone, startedAt, imageID = '' } = viewOf(pod, name)!
  if (offMachines.includes(pod.spec.nodeName ?? ''))
    return { status: { word: 'Off', tone: 'grey' } }
  const status = startedAt ? undefined : { word, tone }
  if (container.image !== image) return { otherImage: container.image, status }
  const digest = /sha\d+:\w+$/.exec(imageID)?.[0]
  return { digest: isImageFailure(word) ? undefined : digest, status }
}

function cacheOf(node: string, inspection: ImageInspection | undefined): WorkerRow['cache'] {
  if (!node || !inspection || inspection.unreadable.includes(node)) return 'unknown'
  return Object.hasOwn(inspection.caches, node) ? { digest: inspection.caches[node]! } : 'none'
}

const isWorker = ({ spec }: Node) =>
  !spec?.taints?.some(({ key }) => key === 'node-role.kubernetes.io/control-plane')

function groupsOf(pods: readonly Pod[], input: Input): WorkerRow['groups'] {
  const byRun = groupBy(pods, (pod) => JSON.stringify(runOf(pod, input)))
  return [...byRun.keys()].sort().map((key) => {
    const alike = byRun.get(key)!
    return { run: runOf(alike[0]!, input), pods: alike }
  })
}

function rowsOf(input: Input, policy: string): readonly WorkerRow[] {
  const { container, inspection } = input
  const podsByNode = groupBy(input.pods, ({ spec }) => spec.nodeName ?? '')
  const workers = inspection
    ? input.nodes.filter(isWorker).map(({ metadata }) => metadata.name)
    : []
  const names = [...new Set([...workers, ...podsByNode.keys()])].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  )
  const rowOf = (nodes: readonly string[]): WorkerRow => {
    const cache = cacheOf(nodes[0]!, inspection)
    // A pod without registry credentials can't use the node's cached copy of a private image.
    const usesCopy = typeof cache === 'object' && !isPrivateImage(container.image ?? '')
    const skipsPull = policy === 'Never' || (policy === 'IfNotPresent' && usesCopy)
    const pods = nodes.flatMap((node) => podsByNode.get(node) ?? [])
    return {
      nodes: nodes.filter(Boolean),
      cache,
      skipsPull: cache !== 'unknown' && skipsPull,
      groups: groupsOf(pods, input),
    }
  }
  const separate = names.map((name) => rowOf([name]))
  const lines = separate.reduce((sum, { groups }) => sum + Math.max(1, groups.length), 0)
  if (lines <= SEPARATE_LINES_MAX) return separate
  const alike = groupBy(separate, ({ nodes, cache, groups }) =>
    JSON.stringify([nodes.length, cache, groups.map(({ run }) => run)]),
  )
  // The last rows may be folded, so those with trouble come first, and those without pods last.
  const rank = ({ groups }: WorkerRow) =>
    groups.some(({ run }) => run.status?.tone === 'red') ? 0 : groups.length > 0 ? 1 : 2
  return [...alike.values()]
    .map((rows) => rowOf(rows.flatMap(({ nodes }) => nodes[0] ?? '')))
    .sort((a, b) => rank(a) - rank(b))
}

function newestOf(rows: readonly WorkerRow[], inspection: ImageInspection): string | undefined {
  const { computer, registry, history } = inspection
  const drawn = new Set([computer, registry.type === 'found' ? registry.digest : undefined])
  for (const { cache, groups } of rows) {
    if (typeof cache === 'object') drawn.add(cache.digest)
    for (const { run } of groups) drawn.add(run.digest)
  }
  drawn.delete(undefined)
  return drawn.size > 1 ? history.findLast((digest) => drawn.has(digest)) : undefined
}

export function imageModel(input: Input): ImageModel {
  const { container, inspection } = input
  const pods = input.pods.filter((pod) => viewOf(pod, container.name))
  const views = pods
    .map((pod) => viewOf(pod, container.name)!)
    .filter((view) => view.container.image === container.image)
  const policies = views.map((view) => view.container.imagePullPolicy)
  const { imagePullPolicy: wanted = 'IfNotPresent' } = container
  const policy = policies.includes(wanted) ? wanted : (policies[0] ?? wanted)
  const rows = rowsOf({ ...input, pods }, policy)
  const { computer, registry } = inspection ?? {}
  return {
    policy,
    rows,
    newest: inspection && newestOf(rows, inspection),
    computer: registry?.type === 'found' && registry.digest === computer ? undefined : computer,
    failure: views.find(({ word }) => isImageFailure(word))?.message,
  }
}
