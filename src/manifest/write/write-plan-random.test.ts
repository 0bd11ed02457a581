// Writes random plans into the gallery's manifests. KUBARIUM_CASES=2000 runs more cases, and
// KUBARIUM_SEED selects different ones.
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { isCollection, isNode, stringify, type ToStringOptions } from 'yaml'
import type { KubeObject } from '#engine/api/object'
import { childAt } from '#engine/std/plain-object'
import { examples } from '#teaching/lessons/examples/catalog'
import type { FieldEdit, FieldPlace, PlanPath } from '../additions/addition'
import { type Manifest, parseManifest } from '../parse/parse-manifest'
import { yamlDocuments } from '../parse/syntax-trees'
import type { TextWriteRequest, Written } from '../protocol'
import { writePlan } from './write-plan'

const numRuns = Number(process.env.KUBARIUM_CASES ?? 20)
const seed = Number(process.env.KUBARIUM_SEED ?? 1)

const objectsOf = (text: string) => parseManifest(text).documents.map(({ value }) => value)

function restyled(options: ToStringOptions): (text: string) => string {
  const all = { version: '1.1', lineWidth: 0, ...options } as const
  return (text) =>
    objectsOf(text)
      .map((object) => stringify(object, all))
      .join('---\n')
}

const quoted = restyled({
  blockQuote: false,
  defaultStringType: 'QUOTE_DOUBLE',
  defaultKeyType: 'PLAIN',
  doubleQuotedAsJSON: true,
})

const variants: Record<string, (text: string) => string> = {
  'the original': (text) => text,
  'CRLF without a final line break': (text) => text.trimEnd().replaceAll('\n', '\r\n'),
  'four spaces': restyled({ indent: 4 }),
  'unindented dashes': restyled({ indentSeq: false }),
  'flow style': restyled({ collectionStyle: 'flow', doubleQuotedAsJSON: true }),
  comments: (text) => quoted(text).replace(/^( *).+$/gm, '$1# above\n$& # beside'),
  JSON: (text) =>
    objectsOf(text)
      .map((object) => `${JSON.stringify(object, undefined, 2)}\n`)
      .join('---\n'),
}

const words = ['web', 'yes', '3306', '*/5 * * * *', 'a: b', 'a, b', '', '-c', 'a\nb\n', 'a #b', '~']
const keys = fc.constantFrom('replicas', 'env', 'volumes', 'name', 'command', 'a.io/b', 'on')
const { value: values } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 2 },
    fc.oneof(fc.constantFrom(...words), fc.string(), fc.nat(), fc.boolean()),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(keys, tie('value'), { maxKeys: 3, noNullPrototype: true }),
  ),
}))
const choices = fc.record({
  example: fc.constantFrom(...examples.map(({ yaml }) => yaml)),
  edits: fc.array(fc.record({ at: fc.nat(), key: keys, value: values, kind: fc.nat(3) }), {
    maxLength: 4,
  }),
  specs: fc.array(values, { maxLength: 2 }),
  after: fc.option(fc.nat(), { nil: undefined }),
})
type Choices = typeof choices extends fc.Arbitrary<infer T> ? T : never

function pathsIn(value: unknown): readonly PlanPath[] {
  if (typeof value !== 'object' || value === null) return []
  const steps = Array.isArray(value) ? [...value.keys()] : Object.keys(value)
  return steps.flatMap((step) => [
    [step],
    ...pathsIn(childAt(value, step)).map((path) => [step, ...path]),
  ])
}

function placesIn(objects: readonly unknown[]): readonly FieldPlace[] {
  return objects.flatMap((value, object) => pathsIn(value).map((path) => ({ object, path })))
}

/** Half of the edits add, and the others replace or remove. None shifts the path of another. */
function planOf(
  objects: readonly unknown[],
  { edits, specs, after }: Choices,
): TextWriteRequest['plan'] {
  const places = placesIn(objects)
  const fields: (FieldEdit & FieldPlace)[] = []
  const parentOf = ({ object, path }: FieldPlace) => `${[object, ...path.slice(0, -1)].join()},`
  for (const { at, key, value, kind } of edits) {
    const { object, path } = places[at % places.length]!
    const old = path.reduce(childAt, objects[object])
    const adds = kind < 2 && typeof old === 'object'
    const field = {
      object,
      path: adds ? [...path, Array.isArray(old) ? old.length : key] : path,
      value: kind === 3 ? undefined : value,
    }
    const own = parentOf(field)
    const others = fields.map(parentOf)
    if (!others.some((other) => other.startsWith(own) || own.startsWith(other))) fields.push(field)
  }
  return {
    fields,
    objects: specs.map((spec) => ({ metadata: { name: 'new' }, spec }) as KubeObject),
    after: after && (after % (objects.length + 1)) - 1,
  }
}

function edited(objects: readonly unknown[], { fields }: TextWriteRequest['plan']): unknown[] {
  const copies: unknown[] = JSON.parse(JSON.stringify(objects))
  for (const { object, path, value } of fields) {
    const parent = path.slice(0, -1).reduce(childAt, copies[object]) as object
    const step = path.at(-1)!
    if (value !== undefined) Reflect.set(parent, step, value)
    else if (Array.isArray(parent)) parent.splice(Number(step), 1)
    else Reflect.deleteProperty(parent, step)
  }
  return copies
}

/** Whether an edit may have to change a line of the old text. */
function concerns(text: string, manifest: Manifest, field: FieldEdit & FieldPlace) {
  const { index } = manifest.documents[field.object]!
  const tree = yamlDocuments(text).filter(({ contents }) => isCollection(contents))[field.object]!
  const exists = tree.hasIn(field.path)
  const path = exists ? field.path : field.path.slice(0, -1)
  const node = tree.getIn(path, true)
  const first = manifest.locate(index, path)!.startLine
  const last = text.slice(0, isNode(node) ? node.range![1] - 1 : 0).split('\n').length
  // A removal may move a dash or a comma to the next line, past a comment, or leave a `{}`.
  const margin = field.value === undefined ? 2 : 0
  if (exists) return (line: number) => line >= first - margin && line <= last + margin
  // A new entry of a flow collection needs a comma after the last one.
  return (line: number) =>
    isCollection(node) && node.flow === true && [last - 1, last].includes(line)
}

/** Returns the first of `some` that `all` doesn't have in that order. */
function firstMissing(some: readonly string[], all: readonly string[]): string | undefined {
  let next = 0
  return some.find((line) => {
    next = all.indexOf(line, next) + 1
    return next === 0
  })
}

function expectLines({ text, plan }: TextWriteRequest, written: Written): void {
  const lineBreak = text.includes('\r\n') ? '\r\n' : '\n'
  const manifest = parseManifest(text)
  const checks = plan.fields.map((field) => concerns(text, manifest, field))
  const old = text.split(lineBreak)
  const untouched = old.filter((_, index) => !checks.some((mayChange) => mayChange(index + 1)))
  const unmarked = written.text
    .split(lineBreak)
    .filter(
      (_, index) => !written.lines.some(({ first, last }) => index >= first - 1 && index < last),
    )
  expect(firstMissing(untouched, unmarked)).toBeUndefined()
  expect(
    firstMissing(
      unmarked.filter((line) => line !== '---'),
      [...old, ''],
    ),
  ).toBeUndefined()
}

function textOfPlace(lines: readonly string[], place: Written['places'][number]): string {
  const { startLine = 0, startColumn = 0, endColumn = 0 } = place?.value ?? {}
  return lines[startLine - 1]?.slice(startColumn - 1, endColumn - 1) ?? ''
}

it.each(Object.entries(variants))('writes only what a plan says into %s', (_, variant) => {
  const property = fc.property(choices, (chosen) => {
    const text = variant(chosen.example)
    const objects = objectsOf(text)
    const plan = planOf(objects, chosen)
    const all = [...edited(objects, plan), ...plan.objects]
    const locations = parseManifest(text).documents.map(({ index }) => ({
      document: index,
      path: [],
    }))
    const request = { text, locations, plan, places: placesIn(all) }
    const written = writePlan(request) as Written
    expect(written).toBeDefined()

    const gap = (plan.after ?? objects.length - 1) + 1
    const added = plan.objects.map((_, index) => objects.length + index)
    const order = [...objects.keys()].toSpliced(gap, 0, ...added)
    const result = parseManifest(written.text)
    expect(result.documents.map(({ value }) => value)).toEqual(order.map((index) => all[index]))
    expectLines(request, written)

    const lines = written.text.split('\n')
    const wrong = request.places.filter(({ object, path }, index) => {
      const place = written.places[index]
      const value = path.reduce(childAt, all[object])
      const { startLine } = result.locate(result.documents[order.indexOf(object)]!.index, path)!
      const isUnescaped = typeof value === 'string' && !/["'\\\n]/.test(value)
      const isOnOneLine = place?.value?.startLine === place?.value?.endLine
      if (isUnescaped && isOnOneLine && textOfPlace(lines, place) !== value) return true
      return place?.line !== startLine || (typeof value === 'object') === 'value' in place
    })
    expect(wrong).toEqual([])
  })
  fc.assert(property, { numRuns, seed })
})
