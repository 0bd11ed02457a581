// What the user did, how long it took, and what is gone because of it.
import { wordsOf } from '../../lab/diagnosis/causes'
import { capitalize, durationText, formatList, pluralize } from '../../lab/explanations/words'
import type { HelmRevision } from '../../lab/inspections/helm-release'
import type { StepAction } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import { shortenEnd } from '../../std/shorten'
import { actorTitle } from '../stories/actors'
import { type MutationItem, mutationText } from '../stories/admission-items'
import { describeCommand } from '../stories/command-clauses'
import { helmAction } from '../stories/helm-steps'
import { formatFields } from '../stories/write-clauses'
import {
  deletedTitles,
  kind,
  names,
  pods,
  type StatementSubject,
  type Subjects,
  title,
  titles,
} from './kind'

type About = { object: StatementSubject }

export type Finish =
  | 'Running'
  | 'Completed'
  | 'Updated'
  | 'Rolled back'
  | 'Scaled'
  | 'Replaced'
  | 'Healed'
  | 'Recovered'

/** Returns text such as ` after 3 s`. Empty if the duration is undefined. */
function after(micros: Micros | undefined, preposition = 'after'): string {
  if (micros === undefined) return ''
  return ` ${preposition} ${micros < seconds(1) / 2 ? 'less than 1 s' : durationText(micros)}`
}

export interface MetadataEdit {
  readonly verb: 'got' | 'lost'
  readonly noun: 'taint' | 'label'
  readonly items: readonly string[]
}

/** The objects that got the same kind of write. */
export type Writes = { readonly verb: string; readonly objects: Subjects }

function writesText({ verb, objects }: Writes): string {
  const subject = verb === 'deleted' ? deletedTitles(objects) : titles(objects)
  return `${subject} ${pluralize(objects.length, 'was')} ${verb}`
}

/** How a controller undid the user's write to an object. */
export type Undoing =
  /** `collected`: the garbage collector deleted it. `replaced`: a new object with another name took its place. */
  | { readonly type: 'collected' | 'deleted' | 'recreated' | 'replaced' }
  | { readonly type: 'scaled'; readonly count: number; readonly isBack: boolean }
  | { readonly type: 'restored'; readonly fields: readonly string[] }

/** `source` is the object that the user should change instead, such as the owner, and `field` its deciding field. */
export type Reversed = About & {
  actor: string
  undoing: Undoing
  source?: StatementSubject
  field?: string
}

function undoingText({ object, undoing }: Reversed): string {
  switch (undoing.type) {
    case 'collected':
    case 'deleted':
      return `deleted ${title(object)} again`
    case 'recreated':
      return `created ${title(object)} again`
    case 'replaced':
      return `replaced ${title(object)} with a new one`
    case 'scaled':
      return `scaled ${title(object)} ${undoing.isBack ? 'back ' : ''}to ${pods(undoing.count)}`
    case 'restored':
      return `undid your change to ${formatFields(undoing.fields)} of ${title(object)}`
  }
}

function reversalText(reversed: Reversed): readonly string[] {
  const { object, actor, undoing, source, field } = reversed
  if (undoing.type === 'collected') {
    const place = object.namespace && ` in the namespace ${object.namespace}`
    return [
      `The garbage collector deleted ${title(object)}, because its owner doesn't exist${place}.`,
      'Remove ownerReferences from its manifest.',
      'An owner counts only if its UID matches.',
    ]
  }
  const controller = actor.endsWith('.js') ? actor : `The ${actorTitle(actor)}`
  const advice = source ? [`Change ${field ? `${field} of ` : ''}${title(source)} instead.`] : []
  return [`${controller} ${undoingText(reversed)}.`, ...advice]
}

type Hook = { hook: StatementSubject; events: readonly string[] }

export const actionKinds = {
  finished: kind('opening', ({ verb, micros }: { verb: Finish; micros: Micros }) => {
    if (verb === 'Recovered') return `Recovered${after(micros)}, with your help.`
    // “Rolled back after 1 s” would read as the age of the update.
    return `${verb}${after(micros, verb === 'Rolled back' ? 'in' : 'after')}.`
  }),
  drainTook: kind(
    'opening',
    ({ node, micros }: { node: string; micros?: Micros }) => `Drained ${node}${after(micros)}.`,
  ),
  commanded: kind('input', ({ step }: { step: StepAction }) => `You ${describeCommand(step)}.`),
  ranCommand: kind(
    'input',
    ({ machine }: { machine: string }) => `Your command ran on ${machine}.`,
  ),
  helm: kind('input', ({ release }: { release: HelmRevision }) => `Helm ${helmAction(release)}.`),
  helmWorks: kind('progress', (of: { release: HelmRevision }) => `Helm ${helmAction(of.release)}.`),
  awaitsHook: kind('point', ({ hook, events }: Hook) => [
    `Helm waits for ${title(hook)}, which is a ${formatList(events)} hook.`,
    'Helm goes on only when the hook has succeeded.',
  ]),
  isHook: kind(
    'note',
    ({ hook, events }: Hook) => `Helm ran ${title(hook)} as a ${formatList(events)} hook.`,
  ),
  nothingWritten: kind('input', () => 'No workload has changed.'),
  wrote: kind('input', ({ writes }: { writes: readonly Writes[] }) => {
    const clauses = writes.map(writesText)
    return `${clauses.length === 2 ? clauses.join(', and ') : formatList(clauses)}.`
  }),
  uncordoned: kind('input', ({ object }: About) => `${object.name} was uncordoned.`),
  marked: kind('input', ({ object, verb, noun, items }: About & MetadataEdit) =>
    items.length > 2
      ? `${title(object)} ${verb} ${items.length} ${noun}s.`
      : `${title(object)} ${verb} the ${pluralize(items.length, noun)} ${formatList(items)}.`,
  ),
  edited: kind(
    'input',
    ({ object, fields }: About & { fields: readonly string[] }) =>
      `${title(object)} was changed${fields[0] ? ` in ${formatFields(fields)}` : ''}.`,
  ),
  scaledTo: kind(
    'input',
    ({ object, count }: About & { count: number }) =>
      `${title(object)} was scaled to ${pods(count)}.`,
  ),
  retemplated: kind('input', ({ object }: About) => `${title(object)} got a new pod template.`),
  mutated: kind('aside', (mutation: MutationItem) => mutationText(mutation)),
  revision: kind(
    'detail',
    ({ name, revision }: { name: string; revision: number }) =>
      `That is revision ${revision} of release ${name}.`,
  ),
  nothingChanged: kind('opening', () => 'Nothing was changed.'),
  refused: kind('warning', ({ line, errors }: { line: string; errors: readonly string[] }) => [
    `“${shortenEnd(line, 80)}” was refused.`,
    ...errors.map((error, index) => `${index > 0 ? 'Another' : 'The'} error is “${error}”.`),
  ]),
  reversed: kind('point', reversalText),
  /** Like `reversed`, but ranked lower, because the action also deleted objects that stay deleted. */
  alsoReversed: kind('detail', reversalText),
  restored: kind(
    'point',
    () => "etcd's data was replaced, so the cluster has the objects of that data.",
  ),

  deleted: kind(
    'removal',
    ({ objects, micros }: { objects: Subjects; micros?: Micros }) =>
      `Deleted ${deletedTitles(objects)}${after(micros)}.`,
  ),
  terminating: kind(
    'removal',
    ({ objects }: { objects: Subjects }) =>
      `${titles(objects)} ${pluralize(objects.length, 'is')} Terminating.`,
  ),
  heldBy: kind(
    'reason',
    ({ object, finalizer }: About & { finalizer: string }) =>
      wordsOf({ type: 'held', name: object.name, finalizer })[1],
  ),
  heldInside: kind(
    'reason',
    ({ object, finalizer }: About & { finalizer: string }) =>
      `An object in ${object.name} still has the finalizer ${finalizer}.`,
  ),
  finalizerRemoved: kind('reason', (_: About) => 'Only its finalizer had kept it.'),
  stillStopping: kind(
    'detail',
    ({ pods: all }: { pods: Subjects }) =>
      `${pods(all.length)} ${pluralize(all.length, 'is')} still stopping.`,
  ),
  claimsStay: kind('detail', (_: About) => "A StatefulSet's claims stay, with their data."),
  podsLost: kind('loss', ({ pods: all }: { pods: Subjects }) => {
    const which =
      all.length > 3 ? pods(all.length) : `${pluralize(all.length, 'pod')} ${names(all)}`
    return `Nothing replaces ${which}, because ${all[1] ? 'they have' : 'it has'} no controller.`
  }),
  claimsLost: kind('loss', ({ claims }: { claims: Subjects }) => {
    const which = names(claims, 'claim')
    const subject =
      claims.length > 3 ? which : `${capitalize(pluralize(claims.length, 'claim'))} ${which}`
    return `${subject} ${pluralize(claims.length, 'was')} deleted, and so ${claims[1] ? 'were their disks' : 'was its disk'}.`
  }),
}
