import type { KubeObject } from '#engine/api/object'
import type { ObjectOutcome } from '#engine/client/connection'
import { groupBy } from '#engine/std/group-by'
import type { Note } from '#manifest/notes/find-notes'
import { usedDefinitions } from '#manifest/parse/new-definitions'
import type { TextRange } from '#manifest/parse/parse-manifest'
import { notifyApiWrite } from '../../commands/api-changes'
import { subjectOfPath } from '../../session/objects/object-path'
import { type Session, timeOf } from '../../session/owners/session'
import { arrangementStore } from '../../session/view/arrangement-state'
import { notify } from '../../session/view/ui-state'
import { type ManifestAction, type ManifestSource, runManifest } from './manifest-command'
import type { EditorMessage, FileRange } from './message'
import type { LocatedObject } from './objects'
import { type FieldLocation, problemsOf } from './problems'

/** What kubectl will read: a tab, or an app. */
export interface ApplyPlan {
  readonly manifest: ManifestSource
  /** In kubectl's order. An object appears twice if its file is passed twice. */
  readonly objects: readonly LocatedObject[]
  /** The texts that have the objects. `path` is undefined for a tab. */
  readonly sources: readonly { readonly path?: string; readonly text: string }[]
  locate(fields: readonly FieldLocation[]): Promise<readonly (FileRange | undefined)[]>
}

export interface SubmitOptions extends Omit<ApplyPlan, 'sources'> {
  readonly action: ManifestAction
  /** The live objects that a delete will remove, by API path, so that Undo can recreate them. */
  readonly deleted?: ReadonlyMap<string, KubeObject>
  /** The sentence that says why the action can't be undone. Undefined if the caller knows no reason. */
  readonly whyFinal?: string | undefined
  /** The virtual time before the action's first command. Defaults to the present. */
  readonly startedAt?: number
  /** Whether the user steps through the action in the Explain panel, so that the clock stays paused. */
  readonly isStepByStep?: boolean
  readonly signal: AbortSignal
  /** Called after each object with the number of objects processed so far. */
  onProgress(done: number): void
}

/**
 * The dry-run preview of one object: its live state and the result that the API server would store.
 */
export interface Preview {
  readonly name: string
  readonly verb: string
  readonly range: TextRange
  /** The object as written in the manifest. */
  readonly manifest: object
  readonly live?: object
  readonly result?: object
}

export interface Submission {
  readonly messages: readonly EditorMessage[]
  readonly previews: readonly Preview[]
  /** The objects that the API server accepted. */
  readonly accepted: readonly LocatedObject[]
  readonly outcomes: readonly ObjectOutcome[]
  /** The API paths of the objects that were refused only for immutable fields. */
  readonly immutablePaths: readonly string[]
}

/**
 * Runs kubectl on the manifest and returns messages for each object, errors first. After a cancel,
 * the remaining objects are left unchanged.
 */
export async function submit(session: Session, options: SubmitOptions): Promise<Submission> {
  const { action, objects, signal, startedAt = timeOf(session) } = options
  if (action === 'apply') arrangementStore(session.page).getState().endPreview()
  const manifest = { ...options.manifest, newDefinitions: newDefinitions(session, objects) }
  const {
    outcomes: all,
    warnings,
    error,
    isDeclined,
  } = await runManifest(session, action, manifest, {
    objects,
    signal,
    staysPaused: options.isStepByStep,
    onOutcome: options.onProgress,
  })
  const outcomes = all.filter(
    ({ index }) => objects.indexOf(objects[index]!) >= index || !objects[index],
  )
  const succeeded = outcomes.filter(({ operation }) => operation !== undefined)
  const failed = outcomes.filter(({ failure }) => failure)
  if (action === 'apply' || action === 'delete')
    notifyChanges(session, { ...options, startedAt }, succeeded)
  const unchanged = succeeded.filter(({ operation }) => operation === 'unchanged')
  if (action === 'apply' && unchanged[0] && unchanged.length === options.objects.length)
    notify(
      session.page,
      'Nothing changed. Apply never deletes an object that you removed from the file.',
    )
  // NotFound is not an error for a delete, since the object is already gone.
  const isAlreadyDeleted = ({ failure }: ObjectOutcome) =>
    failure?.reason === 'NotFound' && action.startsWith('delete')
  const problems = await problemsOf(
    failed.filter((outcome) => !isAlreadyDeleted(outcome)),
    objects,
  )
  const ranges = await options.locate(problems.map(({ location }) => location))
  const isCancelled = !isDeclined && signal.aborted && all.length < objects.length
  return {
    messages: [
      ...(isCancelled ? [canceledMessage(outcomes.length, objects.length)] : []),
      ...(error === undefined ? [] : [{ tone: 'bad', text: error } as const]),
      ...mergeMissingNamespaces(
        problems.map(({ text, bareText, outcome, typo, immutablePath }, index) => ({
          tone: 'bad',
          text,
          bareText,
          outcome,
          typo,
          immutablePath: action === 'apply' ? immutablePath : undefined,
          range: ranges[index],
        })),
      ),
      ...(isDeclined && failed.length > 0 ? [NOTHING_CHANGED] : []),
      ...succeeded.map((outcome) => messageOf(outcome, action)),
      ...failed.filter(isAlreadyDeleted).map(notFoundMessage),
      ...(action === 'apply' &&
      manifest.newDefinitions.length > 0 &&
      failed.length === 0 &&
      !isDeclined
        ? [SECOND_APPLY]
        : []),
      ...warnings.map((text): EditorMessage => ({ tone: 'note', text })),
    ],
    previews: succeeded.flatMap((outcome) => previewOf(outcome, objects)),
    accepted: succeeded.flatMap(({ index }) => objects[index] ?? []),
    outcomes,
    immutablePaths: problems.flatMap(({ immutablePath }) => immutablePath ?? []),
  }
}

/** Replaces the errors of the objects in a missing namespace with one, at the first object. */
function mergeMissingNamespaces(errors: readonly EditorMessage[]): readonly EditorMessage[] {
  const groups = groupBy(
    errors,
    (error) => /namespaces "[^"]*" not found$/.exec(error.text)?.[0] ?? error,
  )
  return [...groups].map(([reason, [first, ...others]]) => {
    const count = others.length + 1
    return count === 1
      ? first!
      : { ...first!, count, text: `${reason}, so ${count} objects were refused.` }
  })
}

function newDefinitions(session: Session, objects: readonly LocatedObject[]): readonly string[] {
  const used = usedDefinitions(objects.map(({ value }) => value))
  return used.filter((name) => !session.cluster.definitions.get(name))
}

const NOTHING_CHANGED: EditorMessage = {
  tone: 'plain',
  text: 'That was a dry run. Nothing was changed.',
}

const SECOND_APPLY: EditorMessage = {
  tone: 'plain',
  text: 'kubectl looks up all kinds before it creates a CRD. So Apply waited for the CRD, and ran kubectl apply again.',
}

const canceledMessage = (done: number, all: number): EditorMessage => ({
  tone: 'plain',
  text: `Canceled after ${done} of ${all} objects. The rest weren't applied.`,
})

const notFoundMessage = ({ name = '' }: ObjectOutcome): EditorMessage => ({
  tone: 'plain',
  text: `${name} not found`,
  outcome: 'not found',
})

function previewOf(outcome: ObjectOutcome, objects: readonly LocatedObject[]): readonly Preview[] {
  const { index, name = '', operation: verb = '', before: live, after: result } = outcome
  const object = objects[index]
  return object ? [{ name, verb, live, result, manifest: object.value, range: object.range }] : []
}

const NOTES_MAX = 5
const NOTE_OUTCOMES = {
  'has curly quotes': 'with curly quotes',
  'is repeated': 'with a repeated key',
  'is stored, not simulated': 'not simulated',
}

/**
 * Converts notes about manifest fields, such as "not simulated", to at most `NOTES_MAX` messages
 * plus a count of the rest. Identical notes are merged.
 */
export function noteMessages(notes: readonly Note[]): readonly EditorMessage[] {
  const byField = new Map<string, Note[]>()
  for (const note of notes) {
    const key = `${note.field} ${note.fact}`
    byField.set(key, [...(byField.get(key) ?? []), note])
  }
  const messages = [...byField.values()].map(([first, ...others]): EditorMessage => {
    const times = others.length > 0 ? ` (${others.length + 1} times)` : ''
    const { field, fact, sentence, range } = first!
    return {
      tone: 'note',
      text: `${field}${times} ${fact}. ${sentence}`,
      range,
      outcome: NOTE_OUTCOMES[fact],
    }
  })
  const more = messages.length - NOTES_MAX
  if (more <= 0) return messages
  const text = `${more} more notes. The editor marks them in the text.`
  const rest: EditorMessage = { tone: 'note', text }
  return [...messages.slice(0, NOTES_MAX), rest]
}

function messageOf(
  { name = '', operation: verb = '', path }: ObjectOutcome,
  action: ManifestAction,
): EditorMessage {
  const changed = verb !== 'unchanged'
  if (action === 'dry-run' || action === 'delete-preview') {
    return {
      tone: 'plain',
      text: `${name} ${verb} (server dry run)`,
      outcome: `${changed ? 'to be ' : ''}${verb}`,
    }
  }
  const subject = path && action === 'apply' ? subjectOfPath(path) : undefined
  return { tone: changed ? 'good' : 'plain', text: `${name} ${verb}`, outcome: verb, subject }
}

const NAMED_CHANGES_MAX = 3

/** Notifies the user of the objects that changed, and offers Undo. */
function notifyChanges(
  session: Session,
  { action, deleted, whyFinal, startedAt }: SubmitOptions & { readonly startedAt: number },
  done: readonly ObjectOutcome[],
): void {
  const changed = done.filter(({ operation }) => operation !== 'unchanged')
  if (changed.length === 0) return
  const named = changed
    .slice(0, NAMED_CHANGES_MAX)
    .map(({ name, operation }) => `${name} ${operation}`)
  const more =
    changed.length > NAMED_CHANGES_MAX ? ` and ${changed.length - NAMED_CHANGES_MAX} more` : ''
  notifyApiWrite(session, {
    text: `${named.join(', ')}${more}`,
    undoes: action === 'apply' ? 'undo the last Apply' : 'create them again',
    whyFinal,
    startedAt,
    changes: changed.map(({ name = '', path = '', before, after }) => ({
      name,
      before: before ?? deleted?.get(path),
      after,
    })),
  })
}
