import { expect, it } from 'vitest'
import { setField } from './set-field'

const path = ['template', 'metadata', 'annotations', 'a/b']
const set = (text: string) => setField(text, { document: 0, path }, 'db:1')

// Each text marks what is added with «», and what is replaced with ‹›.
const cases = {
  'block style with comments': `template:
    metadata:  # the pod's«
        annotations:
            a/b: "db:1"»
        # selected by the Service
        labels: {app: 'web'}
`,
  'missing metadata': 'template:«\n  metadata:\n    annotations:\n      a/b: "db:1"»\n  spec: {}',
  'other annotations': 'template:\n metadata:\n  annotations:«\n   a/b: "db:1"»\n   c: |\n    d\n',
  'empty annotations': 'template:\n  metadata:\n    annotations: # none«\n      a/b: "db:1"»\nb: 1',
  'null annotations': 'template:\n  metadata:\n    annotations: ‹null›«{a/b: "db:1"}» # none\n',
  'an empty map': 'template:\n  metadata: ‹{}›«{annotations: {a/b: "db:1"}}»\n',
  'flow style': 'template:\n  metadata: { «annotations: {a/b: "db:1"}, »labels: {app: web} }\n',
  'a plain value': 'template:\n  metadata:\n    annotations:\n      a/b: ‹x, y›«"db:1"» # ours\n',
  'single quotes': "template: {metadata: {annotations: {a/b: ‹'x'›«'db:1'», c: d}}}",
  'no value': 'template:\n  metadata:\n    annotations:\n      a/b:« "db:1"»\n      c: d\n',
  'a block scalar':
    'template:\n metadata:\n  annotations:\n   a/b: ‹>-\n    x,\n    y›«"db:1"»\n\nb: 1',
  'anchored labels':
    'template:\n  metadata:«\n    annotations:\n      a/b: "db:1"»\n    labels: &l {a: b}\nc: *l',
  'JSON on one line': '{"template":{"metadata":{«"annotations": {"a/b": "db:1"}, »"labels":{}}}}',
  'indented JSON': `{
\t"template": {«
\t\t"metadata": {
\t\t\t"annotations": {
\t\t\t\t"a/b": "db:1"
\t\t\t}
\t\t},»
\t\t"spec": {}
\t}
}`,
}

it.each(Object.entries(cases))('changes only the field in %s', (_, marked) => {
  for (const text of [marked, marked.replaceAll('\n', '\r\n')]) {
    const before = text.replace(/«[^»]*»|[‹›]/g, '')
    expect(set(before)).toBe(text.replace(/‹[^›]*›|[«»]/g, ''))
  }
})

it("finds a List's item in a later document, beside one with a syntax error", () => {
  const text = (added: string) => `a: "\\x"\n---\nitems:\n- {}\n- metadata:${added}\n    name: b\n`
  expect(setField(text(''), { document: 1, path: ['items', 1, 'metadata', 'c'] }, '')).toBe(
    text('\n    c: ""'),
  )
})

it.each([
  'template:\n  metadata: &shared\n    name: a\nmetadata: *shared',
  'metadata: &shared\n  name: a\ntemplate:\n  metadata: *shared',
  'base: &base\n  metadata: {name: a}\ntemplate:\n  <<: *base',
  'template: [',
])('refuses to change other values in %j', (text) => {
  expect(set(text)).toBeUndefined()
})
