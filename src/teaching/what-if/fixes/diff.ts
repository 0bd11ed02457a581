import { stringify } from 'yaml'
import type { KubeObject } from '#engine/api/object'
import { changesBetween } from '#engine/std/diff'
import { jsonEqual } from '#engine/std/json-equal'
import { childAt, isPlainObject } from '#engine/std/plain-object'
import type { ManifestChange, TestedWorkload } from '../report'
import { applyChanges } from './changes'

interface Line {
  readonly kind: 'same' | 'added' | 'removed'
  readonly text: string
}

/** Returns the parts of a value that differ from another, with the names that lead to them. */
function excerpt(value: unknown, other: unknown): unknown {
  if (typeof value !== 'object' || value === null || other === undefined) return value
  const parts = Object.entries(value)
    .filter(([key, part]) => key === 'name' || !jsonEqual(part, childAt(other, key)))
    .map(([key, part]) => [key, excerpt(part, childAt(other, key))] as const)
  // An emptied parent is printed as `spec:`, like the one that it is compared with.
  if (parts.length === 0) return null
  return isPlainObject(value) ? Object.fromEntries(parts) : parts.map(([, part]) => part)
}

const yamlLines = (value: unknown) =>
  stringify(value, { version: '1.1', nullStr: '' }).trimEnd().split('\n')

/** Shows only the changed fields, so that it is short, and has none of the manifest's passwords. */
export function diffOf(
  changes: readonly ManifestChange[],
  workload: TestedWorkload,
): readonly Line[] {
  const as = (kind: Line['kind'], texts: readonly string[]) => texts.map((text) => ({ kind, text }))
  const linesOf = (one: KubeObject, other: KubeObject) => yamlLines(excerpt(one, other) ?? {})
  return applyChanges(changes, workload).flatMap(({ manifest: { object }, after, added }) => {
    const [old, now] = [linesOf(object, after), linesOf(after, object)]
    const lines = as('same', [`# ${object.kind} ${object.metadata.name}`])
    if (after !== object) {
      let at = 0
      for (const { first, second } of changesBetween(old, now)) {
        lines.push(...as('same', old.slice(at, first[0])), ...as('removed', old.slice(...first)))
        lines.push(...as('added', now.slice(...second)))
        at = first[1]
      }
      lines.push(...as('same', old.slice(at)))
    }
    return [...lines, ...added.flatMap((one) => as('added', ['---', ...yamlLines(one)]))]
  })
}
