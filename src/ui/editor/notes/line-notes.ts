// Decides what the editor notes beside each line: what is, why it isn't, and what Apply will do.
import { type KubeObject, splitKey } from '#engine/api/object'
import { isAlarm } from '#engine/lab/diagnosis/alarms'
import {
  type Diagnosis,
  type Entry,
  type FieldPath,
  objectId,
  type State,
} from '#engine/lab/diagnosis/diagnosis'
import { longText, markedRemarksOf, problemsOf, shortText } from '#engine/lab/diagnosis/text'
import type { ApplyEffect } from '#engine/lab/explanations/apply-effect'
import { groupBy } from '#engine/std/group-by'
import { fieldOf } from '#engine/std/plain-object'
import { formatCount } from '../../base/words'
import { entryFor } from '../../kinds/cluster/diagnosis'
import { type Draft, lineOf, type OddLine } from '../../session/work/editor-link'
import { driftOf, liveValueText } from './drift'

/** The types of notes. A line shows the first that it has. */
export const NOTE_TYPES = [
  'refusal',
  'mistake',
  'edit',
  'cause',
  'warning',
  'drift',
  'state',
] as const

export interface LineNote {
  readonly line: number
  readonly type: (typeof NOTE_TYPES)[number]
  readonly state: State | 'edited'
  readonly text: string
  /** What pointing at the note adds: sentences, Kubernetes' own message, and a command that shows it. */
  readonly detail?: string | undefined
  readonly message?: string | undefined
  readonly command?: string | undefined
}

/** An object of the text, and what the cluster has of it. */
export interface NotedObject {
  readonly draft: Draft
  /** Undefined if the object doesn't exist, or the page doesn't list its kind. */
  readonly live?: KubeObject | undefined
  /** Returns the draft with the API server's defaults. Undefined while they aren't known. */
  defaulted?(): KubeObject | undefined
  readonly effects?: readonly ApplyEffect[] | undefined
  /** The object's namespace, if the text omits it and another namespace has the same name. */
  readonly namespace?: string | undefined
  /** The ready endpoints of a Service. Undefined for other kinds, and if they aren't known. */
  readonly endpoints?: number | undefined
  /** The completed and the wanted pods of a Job. */
  readonly completions?: readonly [done: number, wanted: number] | undefined
}

type FieldNote = Omit<LineNote, 'line'> & { readonly path: FieldPath }

export const isProblem = ({ type, state }: LineNote): boolean =>
  type === 'refusal' || (state === 'stuck' && type !== 'state')

/** Returns at most one note for each line. `mistakes` are those that the text shows by itself. */
export function lineNotes(
  objects: readonly NotedObject[],
  diagnosis: Diagnosis,
  mistakes: readonly LineNote[] = [],
): readonly LineNote[] {
  const remarks = diagnosis.entries.flatMap(markedRemarksOf)
  const causes = groupBy(
    [...problemsOf(diagnosis).filter(isAlarm), ...remarks],
    ({ source, id }) => (source?.type === 'object' ? objectId(source.object) : source ? '' : id),
  )
  const notes = objects.flatMap((noted) => {
    const { draft, live, effects = [] } = noted
    const { kind = '', metadata } = draft.object
    const own = causes.get(
      objectId({ kind, name: metadata.name, namespace: metadata.namespace ?? '' }),
    )
    const entry = entryFor(diagnosis, draft.object)
    const marks = (own ?? []).map((cause) => causeNote(cause, noted))
    // A Service's selector may be right, although another of its lines isn't.
    const state = entry && (entry.counts || !own?.some(isAlarm)) && stateNote(entry, noted)
    const found = [
      ...effects.map(effectNote),
      ...marks,
      ...(live && draft.manifest && !entry?.counts?.lost ? driftNotes(draft.manifest, live) : []),
      ...(state && !marks.some(({ text }) => text === state.text) ? [state] : []),
    ]
    return draft.lines
      ? found.map(({ path, ...note }) => ({ ...note, line: lineOf(draft, path)! }))
      : []
  })
  const rank = ({ type }: LineNote) => NOTE_TYPES.indexOf(type)
  const sorted = [...mistakes, ...notes].sort((a, b) => a.line - b.line || rank(a) - rank(b))
  return [...groupBy(sorted, ({ line }) => line).values()].map(([first, second]) =>
    // A broken reference that is applied has Kubernetes' message too.
    first!.type === 'mistake' && second?.type === 'cause' ? { ...second, ...first! } : first!,
  )
}

export const oddLineNote = ({ edit, expected }: OddLine): LineNote => ({
  line: edit.line,
  type: 'mistake',
  state: 'stuck',
  text: `other lines have ${expected}`,
  detail: edit.sentence.replaceAll('`', ''),
})

/** Removes the problems of correct lines, and moves that of a selector down to its odd label. */
export function blameOddLines(
  notes: readonly LineNote[],
  oddLines: readonly OddLine[],
): readonly LineNote[] {
  return oddLines.reduce((all, { edit: { line }, ownLines, correctLines }) => {
    const own = all.find((note) => isProblem(note) && ownLines.includes(note.line))
    return all.flatMap((note) => {
      if (note === own) return { ...note, line }
      const isBlamed = ownLines.includes(note.line) || correctLines.includes(note.line)
      // A predicted refusal stays, because an immutable selector is refused even if others agree.
      const isEffect = isBlamed && (note.state === 'stuck' || note.state === 'waiting')
      return isEffect || (own && note.line === line) ? [] : note
    })
  }, notes)
}

const effectNote = ({ isRefused, ...effect }: ApplyEffect): FieldNote => ({
  ...effect,
  type: isRefused ? 'refusal' : 'edit',
  state: 'edited',
})

function driftNotes(manifest: object, live: KubeObject): readonly FieldNote[] {
  return driftOf(manifest, live).map(({ path, desired, live: value }) => ({
    path,
    type: 'drift',
    state: 'edited',
    text: `the cluster has ${value}`,
    detail: `This field was changed in the cluster. Apply changes it back to ${desired}.`,
  }))
}

/** A note has no countdown, so that it changes only with the diagnosis. */
const detailOf = (entry: Entry) => longText(entry, Number.POSITIVE_INFINITY)

function kubectlLine(
  verb: string,
  { kind, name, namespace }: NonNullable<Entry['object']>,
): string {
  const scope = namespace ? ` -n ${namespace}` : ''
  return `kubectl ${verb} ${kind.toLowerCase()}/${name}${scope}`
}

function causeNote(entry: Entry, noted: NotedObject): FieldNote {
  const { draft, live } = noted
  const { state, source, message, pod, object } = entry
  const subject = pod ? { kind: 'Pod', ...splitKey(pod) } : object
  const field = source?.type === 'object' ? source.field : ['kind']
  const path = pathInText(field, live, draft.manifest)
  const other = otherValue(noted, field, path)
  return {
    path,
    type: other ? 'drift' : state === 'ok' ? 'warning' : 'cause',
    state: other ? 'edited' : state,
    text: other ? `the cluster has ${other}` : shortText(entry),
    detail: detailOf(entry),
    message,
    command: subject && kubectlLine('describe', subject),
  }
}

const childOf = (parent: unknown, at: string | number): unknown =>
  Array.isArray(parent) ? parent[at as number] : fieldOf(parent, `${at}`)

/** The fields that admission and controllers fill in, if the text doesn't have them. */
const FILLED_IN = /^(replicas|storageClassName|ingressClassName|volumeName|finalizers)$/

/**
 * Words the live value of a cause's `field`, which is at `path` in the text. Undefined if the text
 * has that value, or gets it by default, and so is at fault.
 */
function otherValue(noted: NotedObject, field: FieldPath, path: FieldPath): string | undefined {
  const { draft, live } = noted
  if (!live || !draft.manifest) return undefined
  const [written, value] = [path.reduce(childOf, draft.manifest), field.reduce(childOf, live)]
  const key = field.findLast((one) => typeof one === 'string')
  // Admission adds to a pod, of whose spec the user changes only images. `stringData` becomes `data`.
  const isRewritten = live.kind === 'Pod' ? key !== 'image' : live.kind === 'Secret' && !written
  if (key === undefined || isRewritten) return undefined
  const text = liveValueText(key, written, value)
  if (text && (written === undefined || written === null)) {
    const defaulted = FILLED_IN.test(key) ? undefined : noted.defaulted?.()
    if (!defaulted || !liveValueText(key, path.reduce(childOf, defaulted), value)) return undefined
  }
  return text && live.kind === 'Secret' ? 'another value' : text
}

/** Finds a live object's named list items in the text, where they can have other positions. */
function pathInText([key, ...rest]: FieldPath, live: unknown, written: unknown): FieldPath {
  if (key === undefined) return []
  const name = fieldOf(childOf(live, key), 'name')
  const isMoved = Array.isArray(written) && name && fieldOf(childOf(written, key), 'name') !== name
  const found = isMoved ? written.findIndex((item) => fieldOf(item, 'name') === name) : key
  return [found, ...pathInText(rest, childOf(live, key), childOf(written, found))]
}

function stateNote(entry: Entry, noted: NotedObject): FieldNote {
  const field = entry.type === 'service' ? 'selector' : 'replicas'
  const usual = noted.draft.fieldLines?.[`spec.${field}`] ? ['spec', field] : ['kind']
  return {
    path: entry.cause?.type === 'nextRun' ? ['spec', 'schedule'] : usual,
    type: 'state',
    state: entry.state,
    text: stateText(entry, noted) + (noted.namespace ? ` in ${noted.namespace}` : ''),
    detail: detailOf(entry),
    command: entry.object && kubectlLine('get', entry.object),
  }
}

function stateText(entry: Entry, { endpoints, completions }: NotedObject): string {
  const { state, counts, object, cause } = entry
  if (state === 'unknown') return 'unknown'
  if (completions) return `${completions.join(' of ')} done`
  if (endpoints !== undefined)
    return endpoints ? formatCount(endpoints, 'endpoint') : 'no endpoints'
  const needed = !counts && entry.via?.includes('/') && entry.via.split('/').at(-1)
  if (needed) return state === 'stuck' ? `${needed} has a problem` : `waits for ${needed}`
  if (!counts || object?.kind === 'CronJob') return shortText(entry) || 'applied'
  if (object?.kind === 'Pod' && counts.wanted === 0) return 'done'
  if (state === 'stuck' && cause?.type === 'podsLost' && counts.lost === 0) return shortText(entry)
  const { ready, starting, lost } = counts
  const rest =
    starting && `${starting} ${state === 'stuck' || counts.crashing ? 'not ready' : 'starting'}`
  return [`${ready} ready`, lost ? `${lost} lost` : rest].filter(Boolean).join(' · ')
}
