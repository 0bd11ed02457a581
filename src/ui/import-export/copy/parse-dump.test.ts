import { describe, expect, it } from 'vitest'
import { readHead } from '../../base/sharing/text-file'
import { isDump } from './dropped-dump'
import { parseDump } from './parse-dump'

const stored = (name: string) => ({
  apiVersion: 'v1',
  data: { script: '- one\n---\nitems:\n' },
  kind: 'ConfigMap',
  metadata: { name, resourceVersion: '7', uid: 'u' },
})
const item = (name: string) => `- apiVersion: v1
  data:
    script: |
      - one
      ---
      items:
  kind: ConfigMap
  metadata:
    name: ${name}
    resourceVersion: "7"
    uid: u
`
const list = (...names: string[]) =>
  `apiVersion: v1\nitems:\n${names.map(item).join('')}kind: List\nmetadata:\n  resourceVersion: ""\n`
const single = (name: string) => item(name).replace(/^../gm, '')
const jsonList = (...names: string[]) =>
  `${JSON.stringify({ apiVersion: 'v1', items: names.map(stored), kind: 'List' }, null, 4)}\n`
const withoutKind = (name: string) => ({ ...stored(name), apiVersion: undefined, kind: undefined })
const parse = (text: string) => parseDump(text, () => {})

describe('parseDump', () => {
  it.each([
    ['a list', list('a', 'b')],
    ['CRLF', list('a', 'b').replaceAll('\n', '\r\n')],
    ['indented items', list('a', 'b').replace(/^(?=[- ] )/gm, '  ')],
    ['appended lists and a warning', `${list('a')}Warning: v1 Endpoints is old\n${list('b')}`],
    ['documents', `---\n${single('a')}---\n${list('b')}`],
    ['JSON', jsonList('a', 'b')],
    ['appended JSON', jsonList('a') + jsonList('b')],
    ['JSON lines', `${JSON.stringify(stored('a'))}\n${JSON.stringify(stored('b'))}\n`],
    [
      "the API's own list",
      JSON.stringify({
        kind: 'ConfigMapList',
        apiVersion: 'v1',
        items: ['a', 'b'].map(withoutKind),
      }),
    ],
  ])('reads %s', (_, text) => {
    expect(parse(text)).toEqual([stored('a'), stored('b')])
    expect(isDump([text])).toBe(true)
  })

  it.each([
    ['', "it's empty"],
    ['NAME       READY\nweb        1/1\n', 'Add -o yaml'],
    ['apiVersion: v1\nitems: []\nkind: List\n', 'no Kubernetes objects'],
    [list('a', 'b').slice(0, -60), 'ends in the middle of a list'],
    [list('a', 'b').replace('name: b', 'name: b: c'), 'line 22 is invalid'],
    [jsonList('a').slice(0, -40), 'is invalid'],
  ])('explains what is wrong with %j', (text, message) => {
    expect(() => parse(text)).toThrow(message)
  })
})

describe('isDump', () => {
  it('recognizes UTF-16, and objects in several files', async () => {
    const utf16 = new Blob([new Uint8Array([0xff, 0xfe]), list('a').replace(/./gs, '$&\0')])
    expect(isDump([await readHead(utf16, utf16.size)])).toBe(true)
    expect(isDump([single('a'), single('b')])).toBe(true)
  })

  it.each([
    ['one stored object', single('a')],
    ['a hand-written list', list('a', 'b').replace(/^ +(uid|resourceVersion).*\n/gm, '')],
    ['a run file', JSON.stringify({ kubarium: 'run', inputs: [stored('a'), stored('b')] })],
  ])('leaves %s to the editor', (_, text) => {
    expect(isDump([text])).toBe(false)
  })
})
