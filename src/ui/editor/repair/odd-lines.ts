// Finds the lines of a text that differ from several others with which they must agree.
import type { KubeObject } from '#engine/api/object'
import type { LinkedField } from '#engine/explain/references/agreements'
import { findOddOnesOut, type OddOneOut } from '#engine/explain/references/odd-one-out'
import { idOf } from '../../kinds/graph/node-id'
import type { Draft, OddLine } from '../../session/work/editor-link'

/** The search runs on the page's thread, and compares every selector with every workload. */
const NAMESPACED_OBJECTS_MAX = 120

/**
 * Returns the odd lines of the drafts that have lines. `others` are the objects outside the text,
 * because a line that differs from its neighbors may well refer to one of those.
 */
export function findOddLines(drafts: readonly Draft[], others: readonly KubeObject[]): OddLine[] {
  const draftOf = new Map(drafts.map((draft) => [draft.object, draft]))
  const namespaces = new Set(drafts.map(({ object }) => object.metadata.namespace)).add(undefined)
  const nearby = others.filter((one) => namespaces.has(one.metadata.namespace) && !isReplica(one))
  const objects = new Map([...nearby, ...draftOf.keys()].map((one) => [idOf(one), one]))
  const namespaced = [...objects.values()].filter(({ metadata }) => metadata.namespace)
  if (namespaced.length > NAMESPACED_OBJECTS_MAX) return []
  const linesOf = (field: LinkedField) =>
    pathsOf(field).flatMap((path) => draftOf.get(field.object)?.fieldLines?.[path.join('.')] ?? [])
  return findOddOnesOut([...objects.values()]).flatMap((odd) => {
    const edit = !odd.others.some(isReferredByName) && editOf(odd, draftOf.get(odd.field.object))
    if (!edit) return []
    const correctLines = odd.others.flatMap(linesOf)
    const { value, expected } = odd
    return { edit, value, expected, ownLines: linesOf(odd.field), correctLines }
  })
}

/** A controller's copy of a template would count as a further field that agrees with it. */
export const isReplica = ({ kind = '', metadata }: KubeObject) =>
  ['Pod', 'ReplicaSet', 'Job'].includes(kind) && metadata.ownerReferences !== undefined

/** The graph checks the references to an object and to its keys, and knows which are optional. */
const isReferredByName = ({ path }: LinkedField) =>
  /^(metadata\.name$|(data|stringData|binaryData)\.)/.test(path.join('.'))

/** Returns a field's path, and for a label also those of its map and its selector. */
function pathsOf({ path }: LinkedField): readonly LinkedField['path'][] {
  const isLabels = (key: unknown) => /^(labels|matchLabels|selector|podSelector)$/.test(`${key}`)
  const outer = path.slice(0, -1).findLastIndex((key) => !isLabels(key)) + 1
  return path.map((_, at) => path.slice(0, at + 1)).slice(outer)
}

/** The words that YAML doesn't read as text without quotes. */
const NOT_TEXT = /^(\d[\w.]*|true|false|yes|no|y|n|on|off|null)$/i

/** Undefined unless the word is written on the field's line, which it isn't behind an alias. */
function editOf(odd: OddOneOut, draft: Draft | undefined): OddLine['edit'] | undefined {
  const { field, value, expected, others } = odd
  const range = draft?.fieldRanges?.[field.path.join('.')]
  if (!range || !value || !expected) return undefined
  const text = draft?.text?.split(/\r?\n/)[range.startLine - 1] ?? ''
  // The range is that of a key, or of a whole item of a list.
  const isInRange = field.part === 'key' || typeof field.path.at(-1) === 'number'
  const from = (isInRange ? range.startColumn : range.endColumn) - 1
  const [gap, quote] = /^\s*:?\s*(["']?)/.exec(text.slice(from))!
  const start = from + gap.length
  if (!text.startsWith(value, start)) return undefined
  const word = !quote && NOT_TEXT.test(expected) ? `"${expected}"` : expected
  return {
    line: range.startLine,
    lines: [text.slice(0, start) + word + text.slice(start + value.length)],
    sentence: `\`${value}\` differs from ${others.length} other lines. Did you mean \`${expected}\`?`,
    label: `Use ${expected}`,
  }
}
