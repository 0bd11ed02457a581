// Finds the words of a tab that must agree with the word at the cursor.
import type { ConfigMap, Secret, Service } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { agreementsOf, type LinkedField, wordOf } from '#engine/explain/references/agreements'
import { valueAt } from '#engine/explain/references/parts'
import { containersAt, templateOf } from '#engine/explain/references/pod-template'
import { findCalls } from '#engine/lab/calls/find-calls'
import { callsInCopy } from '#engine/lab/calls/stand-in-images'
import { groupBy } from '#engine/std/group-by'
import { isPlainObject } from '#engine/std/plain-object'
import { originOf } from '../../kinds/graph/calls'
import { idOf, nameOf, nodeId } from '../../kinds/graph/node-id'
import type { Draft } from '../../session/work/editor-link'
import type { MatchingFieldsAt, Word } from './surface'

/** A word whose field begins at the column `from`, so that the cursor may also be on its key. */
type Place = Word & { readonly from: number }
type Pair = readonly [LinkedField, LinkedField]

/** Indexes the drafts by line, so that a move of the cursor reads only the fields of its own line. */
export function indexMatchingFields(drafts: readonly Draft[]): MatchingFieldsAt {
  const lines = drafts.find(({ text }) => text)?.text?.split('\n') ?? []
  const draftOf = new Map(drafts.map((draft) => [draft.object, draft]))
  const objects = [...draftOf.keys()]
  const links = [...agreeingPairs(objects), ...callPairs(objects)].flatMap((pair) => {
    const [a, b] = pair.map((field) => placeOf(field, draftOf.get(field.object), lines))
    // Through an alias, both ends can be the same word.
    if (!a || !b || keyOf(a) === keyOf(b)) return []
    return [
      { own: a, counterpart: b },
      { own: b, counterpart: a },
    ]
  })
  const byLine = groupBy(links, ({ own }) => own.line)
  return ({ line, column }) => {
    const found = byLine.get(line)?.filter(({ own }) => own.from <= column && column <= own.end)
    const words = found?.flatMap(({ own, counterpart }) => [own, counterpart]) ?? []
    return [...new Map(words.map((word) => [keyOf(word), word])).values()]
  }
}

const keyOf = ({ line, start, end }: Word): string => `${line} ${start} ${end}`

function* agreeingPairs(objects: readonly KubeObject[]): Iterable<Pair> {
  const groups = groupBy(objects, (object) => nodeId({ ...nameOf(object), name: '' }))
  const list = (type: string, namespace: string) =>
    groups.get(nodeId({ type, namespace, name: '' })) ?? []
  for (const object of objects) {
    for (const { field, matches } of agreementsOf(object, list))
      for (const counterpart of matches) yield [field, counterpart]
  }
}

/** Pairs each setting that names a Service with that Service's name. */
function* callPairs(objects: readonly KubeObject[]): Iterable<Pair> {
  const byId = new Map(objects.map((object) => [idOf(object), object]))
  const services = objects.filter((object) => nameOf(object).type === 'Service') as Service[]
  for (const workload of objects) {
    const { metadata = {}, spec } = templateOf(workload) ?? {}
    if (!spec) continue
    const { namespace } = nameOf(workload)
    const read = (type: string) => (name: string) =>
      byId.get(nodeId({ type, namespace, name })) as (ConfigMap & Secret) | undefined
    const pod = { namespace, metadata, spec, configMap: read('ConfigMap'), secret: read('Secret') }
    for (const [container, at] of containersAt(workload).filter(([one]) => callsInCopy(one))) {
      for (const call of findCalls({ ...pod, container }, services)) {
        if (call.target.type === 'not simulated' || call.source.type === 'demo') continue
        if ('name' in call.source && /port$/i.test(call.source.name)) continue
        const origin = originOf(call, workload, at)
        const object = byId.get(origin.id)
        const service = byId.get(nodeId({ ...call.target, type: 'Service' }))
        if (!object || !service) continue
        const isVariable = isPlainObject(valueAt(object, origin.path))
        yield [
          { object, path: isVariable ? [...origin.path, 'value'] : origin.path, part: 'value' },
          { object: service, path: ['metadata', 'name'], part: 'value' },
        ]
      }
    }
  }
}

/** Undefined unless the tab has the field. The key stands for a value that isn't written after it. */
function placeOf(
  field: LinkedField,
  draft: Draft | undefined,
  lines: readonly string[],
): Place | undefined {
  const range = draft?.fieldRanges?.[field.path.join('.')]
  if (!range) return undefined
  const { startLine: line, startColumn: from, endColumn } = range
  const key = { line, from, start: from, end: endColumn }
  if (field.part === 'key') return key
  const rest = lines[line - 1]?.slice(endColumn - 1) ?? ''
  const [gap, quote = ''] = /^\s*:\s*(["']?)/.exec(rest) ?? []
  const value = String(wordOf(field))
  if (!gap || !rest.startsWith(value, gap.length)) return key
  const start = endColumn + gap.length
  const end = start + value.length
  return field.part === 'pair' ? { ...key, end: end + quote.length } : { line, from, start, end }
}
