// Chooses and orders the rows and columns of the labels' close-up.
import type { Pod } from '#engine/api/generated/core-v1'
import { matchesLabels, type Requirements } from '#engine/api/machinery/selectors'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import type { LabelsPart, PicturePart } from '#engine/lab/lessons/mark'
import { groupBy } from '#engine/std/group-by'
import { cellOf, hiddenCell, type Labeled, type MatchCell, selects, type Tie } from './cells'
import { columnsOf, type SelectorColumn } from './columns'

const COLUMNS_MAX = 6

/** The labels that Kubernetes adds to pods. They are collapsed unless one of the shown selectors uses them. */
const GENERATED_KEY =
  /^(pod-template-(hash|generation)|controller-(revision-hash|uid)|job-name|(statefulset|apps|batch|topology)\.kubernetes\.io\/.*)$/

export interface LabelsInput {
  /** The object that the close-up was opened for. Undefined if it doesn't exist. */
  readonly subject: KubeObject | undefined
  readonly mark?: PicturePart<LabelsPart> | undefined
  /** The namespace's workloads, Services, budgets and policies. */
  readonly objects: readonly KubeObject[]
  readonly pods: readonly Pod[]
  readonly typed?: Requirements | undefined
  /** `matches` hides which selectors match, for a question. `others`, for a challenge, also hides unrelated objects. */
  readonly hides?: 'matches' | 'others' | undefined
  tieOf(object: KubeObject, pod: Pod): Tie | 'unknown' | undefined
}

/** A pod, or a workload's template. */
interface Source extends Labeled {
  readonly object: KubeObject
}

export interface LabelsRow {
  /** The workload whose template this is, or else the first pod. */
  readonly object: KubeObject
  /** Empty for a template. */
  readonly pods: readonly Pod[]
  readonly labels: readonly { key: string; value: string; isLit: boolean }[]
  readonly foldedKeys: readonly string[]
  readonly cells: readonly MatchCell[]
}

export interface LabelsModel {
  readonly columns: readonly SelectorColumn[]
  /** The number of relevant selectors that got no column, for lack of room. */
  readonly moreCount: number
  readonly rows: readonly LabelsRow[]
}

/** Whether a Deployment or a CronJob owns the object. The table then shows only the owner's selector. */
const isDelegate = (object: KubeObject) =>
  /^(Deployment|CronJob)$/.test(controllerOf(object)?.kind ?? '')

function sourceOf(object: KubeObject): Source | undefined {
  const template = templateOf(object)
  const pod = object.kind === 'Pod' ? (object as Pod) : undefined
  return template && { object, pod, labels: template.metadata?.labels ?? {} }
}

export const isMarked = ({ subject, mark }: LabelsInput, column: SelectorColumn): boolean =>
  subject !== undefined &&
  column.object === subject &&
  column.part === mark?.part &&
  column.item === mark.item

/** Whether a pod or a template belongs to the close-up's object, as its owned pod, its endpoint or its template. */
function isOwn({ subject, tieOf }: LabelsInput, { object, pod }: Source): boolean {
  const tie = subject && pod && tieOf(subject, pod)
  return object === subject || (tie !== undefined && tie !== 'unknown')
}

/**
 * Returns the selectors of the close-up's object, the highlighted one first, and then other selectors that match its
 * pods. One that matches nothing is included, as it may be meant for these pods. A typed selector replaces them all.
 */
function chooseColumns(
  input: LabelsInput,
  others: readonly KubeObject[],
  sources: readonly Source[],
): readonly SelectorColumn[] {
  const { subject, hides, typed } = input
  if (typed) return [{ part: 'selector', requirements: typed }]
  const own = (subject ? columnsOf(subject) : []).toSorted(
    (a, b) => Number(isMarked(input, b)) - Number(isMarked(input, a)),
  )
  const rest = others.flatMap(columnsOf).filter(({ requirements }) => requirements)
  if (hides) return hides === 'others' ? own : [...own, ...rest]
  const concerned = sources.filter(
    (one) => isOwn(input, one) || own.some((column) => selects(column, one)),
  )
  const selectsAny = (column: SelectorColumn, some: readonly Source[]) =>
    some.some((one) => selects(column, one))
  return [
    ...own,
    ...rest.filter((column) => selectsAny(column, concerned.length > 0 ? concerned : sources)),
    ...rest.filter((column) => !selectsAny(column, sources)),
  ]
}

/** Returns a row's rank, lowest for the most relevant, because a small close-up hides the last rows. */
function rankOf(input: LabelsInput, columns: readonly SelectorColumn[], source: Source): number {
  const { subject, typed, hides } = input
  const selectsIt = (column: SelectorColumn) => !hides && selects(column, source)
  const reasons = [
    typed && source.pod && selectsIt(columns[0]!),
    source.object === subject,
    isOwn(input, source),
    columns.some((column) => column.object === subject && selectsIt(column)),
    // A pod that was taken out of its ReplicaSet matches nothing, and must stay in view.
    source.pod && !controllerOf(source.pod),
    columns.some(selectsIt),
    true,
  ]
  return reasons.findIndex(Boolean)
}

function rowOf(input: LabelsInput, columns: readonly SelectorColumn[], source: Source): LabelsRow {
  const { object, pod, labels } = source
  const { hides, tieOf } = input
  const marked = columns.find((column) => isMarked(input, column))
  const lighting = marked ? [marked] : columns
  const termsOf = (some: readonly SelectorColumn[], key: string) =>
    some.flatMap(({ requirements = [] }) => requirements.filter((one) => one.key === key))
  const isFolded = (key: string) => GENERATED_KEY.test(key) && termsOf(columns, key).length === 0
  const isLit = (key: string) =>
    !hides && termsOf(lighting, key).some((one) => matchesLabels([one], labels))
  const keys = Object.keys(labels).sort()
  return {
    object,
    pods: pod ? [pod] : [],
    labels: keys
      .filter((key) => !isFolded(key))
      .map((key) => ({ key, value: labels[key]!, isLit: isLit(key) })),
    foldedKeys: keys.filter(isFolded),
    cells: columns.map((column) => {
      const tie = column.object && pod && tieOf(column.object, pod)
      return hides ? hiddenCell(column, tie) : cellOf(column, source, tie)
    }),
  }
}

/** Pods share a row if they have the same owner, labels and cells. */
function shareRows(rows: readonly LabelsRow[]): readonly LabelsRow[] {
  const groups = groupBy(rows, ({ object, pods, labels, foldedKeys, cells }) =>
    pods.length > 0
      ? JSON.stringify([labels, foldedKeys, cells, controllerOf(object)?.uid])
      : object,
  )
  return [...groups.values()].map((group) => ({
    ...group[0]!,
    pods: group.flatMap(({ pods }) => pods),
  }))
}

export function labelsModel(input: LabelsInput): LabelsModel {
  const { subject, objects, pods, hides } = input
  const others = objects.filter((object) => object !== subject && !isDelegate(object))
  const workloads = subject && subject.kind !== 'Pod' ? [subject, ...others] : others
  const sources = [...workloads, ...pods].flatMap((object) => sourceOf(object) ?? [])
  const concerning = chooseColumns(input, others, sources)
  const columns = concerning.slice(0, COLUMNS_MAX)
  const isShown = (source: Source) =>
    isOwn(input, source) ||
    (hides !== 'others' && (source.pod || columns.some(({ object }) => object === source.object)))
  const rows = sources
    .filter(isShown)
    .map((source) => ({ rank: rankOf(input, columns, source), row: rowOf(input, columns, source) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ row }) => row)
  return { columns, moreCount: concerning.length - columns.length, rows: shareRows(rows) }
}
