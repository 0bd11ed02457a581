import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import type { PlanPath } from '../additions/addition'
import { parseManifest } from '../parse/parse-manifest'
import type { TextWriteRequest, Written } from '../protocol'
import { writePlan } from './write-plan'

type Plan = Partial<TextWriteRequest['plan']>

function write(text: string, plan: Plan, places: TextWriteRequest['places'] = []) {
  const locations = parseManifest(text).documents.map(({ index }) => ({
    document: index,
    path: [],
  }))
  return writePlan({ text, locations, plan: { fields: [], objects: [], ...plan }, places }) as
    | Written
    | undefined
}

/** Each text marks what is added with «», and what is removed with ‹›. */
function expectWritten(marked: string, plan: Plan): void {
  const hasLines = /\S.*\n/.test(marked.replace(/«[^»]*»/g, ''))
  for (const text of hasLines ? [marked, `\uFEFF${marked.replaceAll('\n', '\r\n')}`] : [marked]) {
    const before = text.replace(/«[^»]*»|[‹›]/g, '')
    expect(write(before, plan)?.text).toBe(text.replace(/‹[^›]*›|[«»]/g, ''))
  }
}

function pathOf(dotted: string): PlanPath {
  return dotted.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step))
}

function set(dotted: string, value: unknown): Plan {
  return { fields: [{ object: 0, path: pathOf(dotted), value }] }
}

const probe = { tcpSocket: { port: 80 } }

describe('a field', () => {
  it.each<[string, string, unknown]>([
    ['spec: # all\n«    replicas: 2\n»    # the pods\n    selector: {}\n', 'spec.replicas', 2],
    [
      'spec:\n  replicas: 1\n«  strategy:\n    type: A\n»  selector: {}\n',
      'spec.strategy.type',
      'A',
    ],
    [
      'spec:\n«  initContainers:\n  - name: b\n»  containers:\n  - name: a\n  restartPolicy: Never\n',
      'spec.initContainers.0',
      { name: 'b' },
    ],
    [
      'containers:\n- name: a\n  env:\n  - x # last\n    # - y\n«  readinessProbe:\n    tcpSocket:\n      port: 80\n»\n  # data\n  volumeMounts: []\n',
      'containers.0.readinessProbe',
      probe,
    ],
    ['containers:\n- image: a\n«  name: b\n»', 'containers.0.name', 'b'],
    ['a: &a {b: 1}\nspec:\n  selector: {}\n  <<: *a\n«  replicas: 2\n»', 'spec.replicas', 2],
    ['c:\n  - args: |+\n      x\n\n«    a: 1\n»d: 1', 'c.0.a', 1],
    ['c:\n  - a: 1\n«  - b: 2\n    c: 3\n»d: 1', 'c.1', { b: 2, c: 3 }],
    ['a:\n    b:\n    -   c: 1«\n    d:\n    -   e:\n            f: 1»', 'a.d', [{ e: { f: 1 } }]],
    ['a:\n  b: 1«\n  c: |\n    d»', 'a.c', 'd\n'],
    ['labels: &l {a: b}\nc: *l\n«d: 1\n»', 'd', 1],
  ])('is added to the block %j', (marked, path, value) => expectWritten(marked, set(path, value)))

  it.each<[string, string, unknown]>([
    ['a: # none\n«  b: 1\n»c: 1\n', 'a.b', 1],
    ['a:‹ null› # none\n«  - b\n»', 'a.0', 'b'],
    ['"a":‹ {}›\n«  b:\n    c: 1\n»', 'a.b.c', 1],
    ['a:‹ []›\n«  - b: 1\n»', 'a', [{ b: 1 }]],
    ['a:\n- ‹{}›«b: 1\n  c: 2»\n', 'a.0', { b: 1, c: 2 }],
  ])('makes a block of %j', (marked, path, value) => expectWritten(marked, set(path, value)))

  it.each<[string, string, unknown]>([
    ['c: [{ name: a«, probe: {tcpSocket: {port: 80}}» }]', 'c.0.probe', probe],
    ['spec: { «replicas: 2, »selector: {} }', 'spec.replicas', 2],
    ['a: {b: [«"x, y"»]}', 'a.b.0', 'x, y'],
    ['a: [\n  b, # first\n«  c,\n»]\n', 'a.1', 'c'],
    ['{"a": {"b": 1«, "c": {"tcpSocket":{"port":80}}»}}', 'a.c', probe],
    ['{\n\t"a": 1«,\n\t"b": {\n\t\t"c": "d"\n\t}»\n}', 'b.c', 'd'],
    ['{\n«  "metadata": {\n    "name": "a"\n  },\n»  "spec": {}\n}', 'metadata.name', 'a'],
    ['{\n  "a": [«\n    1\n  »]\n}', 'a.0', 1],
  ])('stays in the flow style of %j', (marked, path, value) =>
    expectWritten(marked, set(path, value)),
  )

  it.each<[string, string, unknown]>([
    ['a:   ‹1›«2» # ours\n', 'a', 2],
    ["a: ‹'x'›«'db:1'»\n", 'a', 'db:1'],
    ['a: ‹"it\\\'s"›«"b"» # ours\n', 'a', 'b'],
    ['a:« b»\nc: d\n', 'a', 'b'],
    ['a: ‹>-\n  x,\n  y›«b»\n\nc: 1', 'a', 'b'],
    ['a: ‹b›«|-» # ours\n«  c\n  d\n»', 'a', 'c\nd'],
    ['a: # ours\n  - ‹b\n  - c›«d»\n', 'a', ['d']],
    ['a:\n  - b # stays\n«  - c\n»', 'a', ['b', 'c']],
    ['c:\n- name: v # stays\n  ‹emptyDir: {}›«claim: x»\n', 'c.0', { name: 'v', claim: 'x' }],
    ['a: 0x10\n', 'a', 16],
  ])('is replaced in %j', (marked, path, value) => expectWritten(marked, set(path, value)))

  it.each([
    ['a: 1\n‹b:\n  c: |\n    d\n›\n# e\ne: 1\n', 'b'],
    ['a:\n‹- b: 1\n›- c\n', 'a.0'],
    ['a:\n‹- b: 1\n›  # c\n‹ ›«-» c: 1\n', 'a.0.b'],
    ['a:« {}» # ours\n‹  b: 1\n›', 'a.b'],
    ['a: [‹b, ›c]', 'a.0'],
    ['a: { b: 1‹, c: 2› }', 'a.c'],
    ['{\n  "a": 1‹,\n  "b": 2›\n}', 'b'],
    ['{\n‹  "a": 1,\n›  "b": 2\n}', 'a'],
    ['a: 1\n', 'b.c'],
  ])('is removed from %j', (marked, path) => expectWritten(marked, set(path, undefined)))

  it.each([
    ['3306', '"3306"'],
    ['yes', '"yes"'],
    ['0o17', '"0o17"'],
    ['1e3', '"1e3"'],
    ['12:30', '"12:30"'],
    ['*/5 * * * *', '"*/5 * * * *"'],
    ['a: b', '"a: b"'],
    ['', '""'],
    ['postgres:17', 'postgres:17'],
    ['100m', '100m'],
    ['10.0.0.1', '10.0.0.1'],
    ['--port=80', '--port=80'],
  ])('has the string %j as %s', (value, text) =>
    expectWritten(`a: 1\n«b: ${text}\n»`, set('b', value)),
  )

  it("has a command's words on one line, unless they would need escapes", () => {
    expectWritten('a: 1\n«command: ["sleep", "60"]\n»', set('command', ['sleep', '60']))
    expectWritten('a: 1\n«args:\n  - -c\n  - echo "a"\n»', set('args', ['-c', 'echo "a"']))
  })

  it("is found in a List's item, beside a document with a syntax error", () => {
    const text = 'a: "\\x"\n---\nitems:\n- {}\n- metadata:\n    name: b\n'
    const locations = [{ document: 1, path: ['items', 1] }]
    const plan = { fields: [{ object: 0, path: ['metadata', 'c'], value: 1 }], objects: [] }
    expect(writePlan({ text, locations, plan, places: [] })).toMatchObject({
      text: `${text}    c: 1\n`,
    })
  })

  it.each<[string, string, unknown]>([
    ['a: &x\n  b: 1\nc: *x\n', 'a.d', 2],
    ['a: &x\n  b: 1\nc: *x\n', 'c.d', 2],
    ['a: &x\n  b: 1\nc: *x\n', 'a', undefined],
    ['a: &x\n  b: {c: 1}\nd:\n  <<: *x\n', 'd.b.e', 2],
    ['a: &x\n  b: 1\nd:\n  <<: *x\n', 'd.b', undefined],
    ['a: [', 'a.0', 1],
  ])('is refused in %j at %s', (text, path, value) => {
    expect(write(text, set(path, value))).toBeUndefined()
  })
})

describe('a new document', () => {
  const objects = [{ metadata: { name: 'x' } }] as KubeObject[]
  const added = 'metadata:\n  name: x\n'

  it.each<[string, number | undefined]>([
    [`«${added}»`, undefined],
    [`‹\n›«${added}»`, -1],
    [`# mine\n«${added}»`, undefined],
    [`---\n# mine\n«${added}»`, -1],
    [`a: 1\n# last\n«---\n${added}»`, undefined],
    [`a: 1\n---\n«${added}»`, undefined],
    [`a: 1\n...\n«---\n${added}»`, 0],
    ['a: 1«\n---\nmetadata:\n  name: x»', 0],
    [`a: 1\n  # b: 1\n#  c: 1\n«---\n${added}»\n# d\n---\n# d\nd: 1\n`, 0],
    [`«${added}---\n»# a\na: 1\n`, -1],
    [`# License\n«---\n${added}»---\na: 1\n`, -1],
    ['a:\n    b: 1\n«---\nmetadata:\n    name: x\n»', 0],
    ['{\n "a": 1\n}\n«---\n{\n "metadata": {\n  "name": "x"\n }\n}\n»', 0],
  ])('is placed in %j', (marked, after) => expectWritten(marked, { objects, after }))

  it('is refused in a file that is too large to be parsed', () => {
    expect(write('---\na: 1\n'.repeat(501), { objects })).toBeUndefined()
  })

  it('has its lines and places reported, with those of the fields', () => {
    const fields = [
      { object: 1, path: ['b', 1], value: { c: '80' } },
      { object: 1, path: ['d'], value: 2 },
    ]
    const places = [
      { object: 1, path: ['b', 1] },
      { object: 1, path: ['b', 1, 'c'] },
      { object: 2, path: [] },
      { object: 0, path: ['missing'] },
    ]
    const text = 'a: 1\n---\nb:\n- c: "80"\ne: 1\nd: 1\n'
    expect(write(text, { fields, objects, after: 0 }, places)).toEqual({
      text: `a: 1\n---\n${added}---\nb:\n- c: "80"\n- c: "80"\ne: 1\nd: 2\n`,
      lines: [
        { first: 3, last: 4 },
        { first: 8, last: 8 },
        { first: 10, last: 10 },
      ],
      places: [
        { line: 8 },
        { line: 8, value: { startLine: 8, startColumn: 7, endLine: 8, endColumn: 9 } },
        { line: 3 },
        undefined,
      ],
    })
  })
})
