// Groups the pods' variables and files by the key that they come from. Pods with the same value share a line.
import type { Pod, PodSpec } from '#engine/api/generated/core-v1'
import { containersOf } from '#engine/api/workloads/pod-containers'
import {
  type Holding,
  holdingsOf,
  keysIn,
  type Lookup,
  valueAt,
} from '#engine/explain/references/config-holdings'
import type { ConfigOrigin, Use, ValueOrigin } from '#engine/explain/references/config-uses'
import { isConfigVolume } from '#engine/explain/references/configuration'
import type { ConfigurationInspection } from '#engine/lab/inspections/configuration'
import type { ConfigurationPart, PicturePart } from '#engine/lab/lessons/mark'
import { type Bytes, textOf } from '#engine/std/bytes'
import { groupBy } from '#engine/std/group-by'
import { characterStart } from '#engine/std/shorten'
import { containerViews } from '../../../kinds/pod/container-view'
import { workloadKeyOf } from '../../../kinds/workloads/hues'
import { litBy } from '../parts'

export interface SettingLine extends Holding {
  /** Empty if only the workload's template has this variable or file, and no pod does. */
  readonly pods: readonly Pod[]
  /** The container's name, if its pod has several. */
  readonly container?: string
  /** The state that the API reports for a container that doesn't run. */
  readonly word?: string
  readonly isLit: boolean
}

export interface KeyGroup {
  readonly id: string
  readonly origin: ValueOrigin
  /** The key's value in the API. Undefined if it has none. */
  readonly value: Bytes | undefined
  /** Empty if no pod uses the key. */
  readonly lines: readonly SettingLine[]
  readonly isLit: boolean
}

interface Inspected {
  readonly pod: Pod
  readonly inspection?: ConfigurationInspection
}

export interface ConfigurationInput {
  /** The ConfigMap or Secret that the picture is about. Undefined if it is about the pods. */
  readonly source?: ConfigOrigin
  readonly template?: PodSpec
  readonly pods: readonly Inspected[]
  readonly lookup: Lookup
  readonly mark?: PicturePart<ConfigurationPart>
}

const originId = (origin: ValueOrigin) =>
  JSON.stringify(origin.type === 'key' ? [origin.source, origin.key] : origin)

const idOfUse = ({ origin, part, item, container, way, place }: Use) =>
  JSON.stringify([originId(origin), part, item, container, way, place])

function wordOf(pod: Pod, { use, outlook }: Holding): string | undefined {
  if (outlook !== 'notStarted' && outlook !== 'ended' && outlook !== 'unknown') return undefined
  const view = containerViews(pod).find(({ container }) => container.name === use.container)
  return view?.startedAt ? undefined : pod.spec.nodeName ? view?.word : 'Pending'
}

/** Returns a string that is equal for pods with the same variables, files and states. It ignores the refresh time. */
function likenessOf({ pod, inspection }: Inspected): string {
  const { spec } = pod
  const asked = [spec.restartPolicy, containersOf(spec), spec.volumes?.filter(isConfigVolume)]
  const states = containerViews(pod).map(({ startedAt, word }) => !startedAt && word)
  const { containers, kubelet } = inspection ?? {}
  return JSON.stringify([
    workloadKeyOf(pod),
    // The volume with the ServiceAccount token has a different name in each pod.
    JSON.stringify(asked).replace(/"name":"kube-api-access-\w+"/g, ''),
    [!spec.nodeName, states],
    [containers, kubelet?.copies, kubelet?.refreshAt === undefined],
  ])
}

function linesOf({ pods, template, lookup, mark }: ConfigurationInput): readonly SettingLine[] {
  const lines = new Map<string, SettingLine>()
  const lineOf = (holding: Holding, spec: PodSpec) => ({
    ...holding,
    container: containersOf(spec).length > 1 ? holding.use.container : undefined,
    isLit: 'data-lit' in litBy(mark, holding.use.part, holding.use),
  })
  // Replicas mostly have the same configuration, so it is computed only for the first of each set of equal pods.
  for (const alike of groupBy(pods, likenessOf).values()) {
    const { pod, inspection } = alike[0]!
    const members = alike.map((one) => one.pod)
    const lastRefreshAt = Math.max(...alike.map((one) => one.inspection?.kubelet?.refreshAt ?? 0))
    for (const holding of holdingsOf(pod, inspection, lookup)) {
      const { use, outlook, value, isDirectory } = holding
      const word = wordOf(pod, holding)
      const id = JSON.stringify([
        idOfUse(use),
        workloadKeyOf(pod),
        outlook,
        value,
        isDirectory,
        word,
      ])
      const before = lines.get(id)
      const refreshAt = holding.refreshAt && Math.max(lastRefreshAt, before?.refreshAt ?? 0)
      const all = [...(before?.pods ?? []), ...members]
      lines.set(id, { ...lineOf(holding, pod.spec), word, refreshAt, pods: all })
    }
  }
  if (!template) return [...lines.values()]
  const used = new Set([...lines.values()].map(({ use }) => idOfUse(use)))
  const planned = holdingsOf({ metadata: { name: '' }, spec: template } as Pod, undefined, lookup)
    .filter(({ use }) => !used.has(idOfUse(use)))
    .map(({ use }): SettingLine => ({ ...lineOf({ use, outlook: 'noPod' }, template), pods: [] }))
  return [...lines.values(), ...planned]
}

/** Whether a template's line for a whole ConfigMap or Secret is redundant, as the pods' lines show its former keys. */
function isCovered({ use }: SettingLine, lines: readonly SettingLine[]): boolean {
  if (use.origin.type !== 'key' || use.origin.key !== undefined) return false
  return lines.some(({ use: other, outlook }) => {
    const isSameLine = other.part === use.part && other.item === use.item
    return outlook !== 'noPod' && isSameLine && other.container === use.container
  })
}

const rankOf = ({ isLit, isStale }: SettingLine) => (isLit ? 2 : 0) + (isStale ? 1 : 0)

/** Returns each key with its uses in pods. Highlighted uses come first, and then those with an outdated value. */
export function configurationModel(input: ConfigurationInput): readonly KeyGroup[] {
  const { source, lookup, mark } = input
  const all = linesOf(input)
  const isShown = (line: SettingLine) => {
    const { origin } = line.use
    if (line.outlook === 'noPod' && isCovered(line, all)) return false
    if (!source) return true
    return (
      origin.type === 'key' &&
      origin.source.kind === source.kind &&
      origin.source.name === source.name
    )
  }
  const lines = all.filter(isShown).sort((a, b) => rankOf(b) - rankOf(a))
  const keys = source ? keysIn(lookup(source)) : []
  const origins = [
    ...lines.map(({ use }) => use.origin),
    ...(source ? keys.map((key): ValueOrigin => ({ type: 'key', source, key })) : []),
  ]
  if (source && origins.length === 0) origins.push({ type: 'key', source })
  const linesByOrigin = groupBy(lines, ({ use }) => originId(use.origin))
  const groups = [...new Map(origins.map((one) => [originId(one), one]))].map(([id, origin]) => {
    const own = linesByOrigin.get(id) ?? []
    const isMarked =
      origin.type === 'key' && 'data-lit' in litBy(mark, 'data', { item: origin.key })
    const isLit = isMarked || own.some((line) => line.isLit)
    return { id, origin, value: valueAt(origin, lookup), lines: own, isLit }
  })
  return groups.sort((a, b) => Number(b.isLit) - Number(a.isLit))
}

/** Cuts the list to `count` lines, and prefers highlighted ones. A key that no pod uses counts as one line. */
export function firstLines(groups: readonly KeyGroup[], count: number): readonly KeyGroup[] {
  const all = groups.flatMap((group): readonly (SettingLine | KeyGroup)[] =>
    group.lines.length > 0 ? group.lines : [group],
  )
  const isMarked = (one: SettingLine | KeyGroup) => Number('use' in one && one.isLit)
  const kept = new Set(all.sort((a, b) => isMarked(b) - isMarked(a)).slice(0, count))
  return groups.flatMap((group) => {
    const lines = group.lines.filter((line) => kept.has(line))
    return lines.length > 0 || kept.has(group) ? { ...group, lines } : []
  })
}

const EXCERPT_LENGTH = 24
const CONTEXT_LENGTH = 12

/** Shortens a value to one line, around the place where it first differs from `other`. */
export function excerpt(value: Bytes, other: Bytes | undefined): string {
  const [text, otherText] = [textOf(value), textOf(other ?? value)]
  if (text === '') return '""'
  let at = 0
  while (at < text.length && text[at] === otherText[at]) at++
  const isEarly = text === otherText || at < EXCERPT_LENGTH - 6
  const lineStart = text.lastIndexOf('\n', at - 2) + 1
  const start = isEarly ? 0 : characterStart(text, Math.max(lineStart, at - CONTEXT_LENGTH))
  const end = characterStart(text, start + EXCERPT_LENGTH)
  const shown = text
    .slice(start, end)
    .replaceAll('\n', '↵')
    .replace(/\p{Cc}/gu, '·')
  return `${start > 0 ? '…' : ''}${shown}${end < text.length ? '…' : ''}`
}
