// Words what the admission plugins, policies and webhooks did with a request.
import type { AdmissionEntry } from '../../api/request-trace'
import { capitalize, formatList } from '../../lab/explanations/words'
import { changedPaths } from './field-changes'
import { shortenMessage } from './names'
import { formatFields } from './write-clauses'

const messageStartLength = 200
/** The number of plugins, policies or webhooks that a sentence names. */
const namesMax = 8

/** Returns `webhook inject.example.com`, `policy require-team`, or a plugin's name. */
function labelOf({ type, name }: AdmissionEntry): string {
  return type === 'plugin' ? name : `${type} ${name}`
}

/** Returns what an entry did, as a sentence. Undefined if it only allowed the request. */
function effectOf(entry: AdmissionEntry): string | undefined {
  const { outcome, message = '' } = entry
  const subject = capitalize(labelOf(entry))
  const quoted = `“${shortenMessage(message, messageStartLength)}”`
  if (outcome === 'denied') return `${subject} stopped the request.`
  if (outcome === 'ignored') return `${subject} failed, but its failurePolicy is Ignore: ${quoted}`
  if (outcome === 'warned') return `${subject} added a warning${message ? `: ${quoted}` : '.'}`
  const mutation = mutationBy(entry)
  return mutation && mutationText(mutation)
}

export interface MutationItem {
  /** Such as `webhook inject.example.com`. */
  readonly actor: string
  readonly paths: readonly string[]
}

function mutationBy(entry: AdmissionEntry): MutationItem | undefined {
  const paths = entry.before && entry.after ? changedPaths(entry.before, entry.after) : []
  return paths[0] ? { actor: labelOf(entry), paths } : undefined
}

export const mutationText = ({ actor, paths }: MutationItem): string =>
  `${capitalize(actor)} set ${formatFields(paths)}.`

/** Returns a sentence for each admission entry, in order. Consecutive entries without an effect share a sentence. */
export function admissionItems(entries: readonly AdmissionEntry[]): readonly string[] {
  const items: string[] = []
  let quiet: string[] = []
  const flush = () => {
    if (quiet.length === 0) return
    const others = quiet.length - namesMax
    const names = others > 1 ? [...quiet.slice(0, namesMax), `${others} more`] : quiet
    const verb = entries[0]?.phase === 'mutating' ? 'changed nothing' : 'allowed it'
    items.push(`${capitalize(formatList(names))} ${verb}.`)
    quiet = []
  }
  for (const entry of entries) {
    const effect = effectOf(entry)
    if (effect === undefined) {
      // Most mutating plugins have nothing to do for most requests.
      if (entry.type !== 'plugin' || entry.phase === 'validating') quiet.push(labelOf(entry))
    } else {
      flush()
      items.push(effect)
    }
  }
  flush()
  return items
}

/** Undefined unless a policy, a webhook or a LimitRange has changed a write. */
export function mutationOf(entries: readonly AdmissionEntry[]): MutationItem | undefined {
  return entries
    .filter(({ type, name }) => type !== 'plugin' || name === 'LimitRanger')
    .map(mutationBy)
    .find(Boolean)
}

/** Returns a sentence for each policy and webhook that changed a write, warned, or failed. */
export function extensionEffects(entries: readonly AdmissionEntry[]): readonly string[] {
  return entries.flatMap((entry) => (entry.type === 'plugin' ? [] : (effectOf(entry) ?? [])))
}
