import { expect, it } from 'vitest'
import { setField } from './set-field'

const probe = { tcpSocket: { port: 80 } }

// Each text marks what is added with «», and what is replaced with ‹›.
it.each<[string, (string | number)[], unknown]>([
  ['spec:\n  replicas: ‹1›«2» # ours\n', ['spec', 'replicas'], 2],
  ['spec: # all«\n    replicas: 2»\n    # the pods\n    selector: {}\n', ['spec', 'replicas'], 2],
  [
    'c:\n- name: a\n  env:\n  - x # last«\n  probe:\n    tcpSocket:\n      port: 80»\n\n# b\n- name: b\n',
    ['c', 0, 'probe'],
    probe,
  ],
  [
    'c:\n  - args: |\n      x«\n    a:\n      b:\n        tcpSocket:\n          port: 80»\n\nd: 1',
    ['c', 0, 'a', 'b'],
    probe,
  ],
  ['c: [{ name: a«, probe: {tcpSocket: {port: 80}}» }]', ['c', 0, 'probe'], probe],
  ['c:\n  - a: 1«\n  - b: 2\n    c: 3»\nd: 1', ['c', 1], { b: 2, c: 3 }],
  ['c: [«{b: 2}»]', ['c', 0], { b: 2 }],
  [
    'c:\n  - ‹name: v\n    emptyDir: {}›«name: v\n    claim: x»\nd: 1',
    ['c', 0],
    { name: 'v', claim: 'x' },
  ],
  ['c:\n  - name: v«\n    subPath: data»\n', ['c', 0, 'subPath'], 'data'],
  ['a:« {type: Recreate}» # none\n', ['a'], { type: 'Recreate' }],
  ['{"a": {"b": 1«, "c":{"tcpSocket":{"port":80}}»}}', ['a', 'c'], probe],
])('changes only the field in %j', (marked, path, value) => {
  for (const text of [marked, marked.replaceAll('\n', '\r\n')]) {
    const before = text.replace(/«[^»]*»|[‹›]/g, '')
    expect(setField(before, { document: 0, path }, value)).toBe(text.replace(/‹[^›]*›|[«»]/g, ''))
  }
})

it('refuses to change what an anchor shares', () => {
  expect(setField('a: &x\n  b: 1\nc: *x\n', { document: 0, path: ['a', 'd'] }, 2)).toBeUndefined()
})
