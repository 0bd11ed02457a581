// Writes an addition as the editor does, and checks what happens to the text.
import { deepStrictEqual, equal, fail, ok } from 'node:assert/strict'
import { undoEdit } from '#engine/std/merge-edits'
import { childAt, withField } from '#engine/std/plain-object'
import type { Plan } from '#manifest/additions/addition'
import { parseManifest } from '#manifest/parse/parse-manifest'
import type { FieldRef, Written } from '#manifest/protocol'
import { writePlan } from '#manifest/write/write-plan'
import { readDrafts } from '../../ui/editor/drafts/read-drafts'
import type { Draft } from '../../ui/session/work/editor-link'

export function draftsOf(text: string): Promise<readonly Draft[]> {
  const manifest = parseManifest(text)
  const client = {
    parse: async () => manifest,
    locate: async (fields: readonly FieldRef[]) =>
      fields.map(({ document, path }) => manifest.locate(document, path)),
  }
  return readDrafts(text, { client, defaultNamespace: 'default' })
}

/** A plan's indexes don't count an object without a name. */
const valuesOf = (text: string): readonly unknown[] =>
  parseManifest(text)
    .documents.map(({ value }) => value)
    .filter(({ metadata }) => childAt(metadata, 'name'))

/** The text must mean the old objects with the plan's edits, and the new objects in their place. */
function checkMeaning(before: string, after: string, plan: Plan): void {
  let expected = valuesOf(before)
  for (const { object, path, value } of plan.fields)
    expected = withField(expected, [object, ...path], value) as readonly unknown[]
  const all = expected.toSpliced((plan.after ?? expected.length) + 1, 0, ...plan.objects)
  const isPresent = (item: unknown) => item !== undefined
  const json = JSON.stringify(all, (_, one) => (Array.isArray(one) ? one.filter(isPresent) : one))
  deepStrictEqual(valuesOf(after), JSON.parse(json))
}

/** An old line may change only if it has a flow collection, or a value that the plan replaces. */
function checkOldLines(before: string, { text, lines }: Written, plan: Plan): void {
  const old = valuesOf(before)
  const replaced = plan.fields.flatMap(({ object, path }) => {
    const value = [object, ...path].reduce<unknown>(childAt, old)
    return value === undefined ? [] : JSON.stringify([path.at(-1), value])
  })
  const isWritten = (at: number) => lines.some(({ first, last }) => first <= at + 1 && at < last)
  const isContent = (line: string) => !/^(---)?\r?$/.test(line)
  const kept = text.split('\n').filter((line, at) => !isWritten(at) && isContent(line))
  for (const line of before.split('\n').filter(isContent)) {
    const key = /\w+/.exec(line)?.[0]
    if (kept[0] === line) kept.shift()
    else ok(/[{}[\]]/.test(line) || replaced.join().includes(`"${key}"`), `changed: ${line}`)
  }
  deepStrictEqual(kept, [], 'new lines are missing from the written ones')
}

/** Appends `suffix` to the values of some tab stops, as a user who types would. */
function fill({ text, places }: Written, isFilled: readonly boolean[], suffix: string): string {
  const lines = text.split('\n')
  const ends = places
    .filter((_, at) => isFilled[at])
    .map((place) => place?.value ?? fail('a blank has no range'))
    .sort((a, b) => b.endColumn - a.endColumn)
  for (const { endLine, endColumn } of ends) {
    const line = lines[endLine - 1] as string
    lines[endLine - 1] = line.slice(0, endColumn - 1) + suffix + line.slice(endColumn - 1)
  }
  return lines.join('\n')
}

/** Returns the new text, in which the plan's names end with `suffix`. Throws if a check fails. */
export async function writeAddition(before: string, plan: Plan, suffix: string): Promise<string> {
  const locations = (await draftsOf(before)).flatMap(({ place }) => place ?? [])
  const tabStops = plan.tabStops.flatMap(({ places }) =>
    places.map((place) => ({ ...place, isName: places[0]?.path.at(-1) === 'name' })),
  )
  const places = [...tabStops, ...plan.notes]
  const written = writePlan({ text: before, locations, plan, places }) ?? fail('nothing is written')
  if ('advice' in written) fail(written.advice)
  ok(!written.places.includes(undefined), 'a note has no line')
  checkMeaning(before, written.text, plan)
  checkOldLines(before, written, plan)
  const change = { before, after: written.text, lines: written.lines }
  const filled = fill(written, tabStops.map(Boolean), '7')
  equal(undoEdit(change, written.text)?.text, before)
  equal(undoEdit(change, filled)?.text, before)
  return fill(
    written,
    tabStops.map(({ isName }) => isName),
    suffix,
  )
}
