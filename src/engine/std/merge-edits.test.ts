import { expect, it } from 'vitest'
import { mergeEdits, undoEdit } from './merge-edits'

it.each([
  ['edits of different lines', 'a\nb\nc\n', 'A\nb\nc\n', 'a\nb\nC\n', 'A\nb\nC\n'],
  ['edits of adjacent lines', 'a\nb\n', 'A\nb\n', 'a\nB\n', 'A\nB\n'],
  ['an unfinished line and an appended one', 'a\n', 'a\nb', 'a\n# note\n', 'a\nb\n# note\n'],
  ['a removal and an insertion', 'a\nb\nc\n', 'a\nc\n', 'x\na\nb\nc\n', 'x\na\nc\n'],
  ['the same edit twice', 'a\nb\n', 'A\nb\nc\n', 'A\nb\n', 'A\nb\nc\n'],
  ['a file with CRLF', 'a\r\nb\r\n', 'A\nb\n', 'a\r\nb\r\nc\n', 'A\nb\r\nc\n'],
  ['nothing if both change a line', 'a\nb\n', 'a\nB\n', 'a\nx\n', undefined],
  ['nothing if the user writes in removed lines', 'a\nb\n', 'a\nx\nb\n', '', undefined],
])('merges %s', (_, original, user, command, merged) => {
  expect(mergeEdits(original, user, command)).toBe(merged)
})

it.each([
  ['with a filled-in line', 'a\nname: mine\nb\nname: x\n', 'a\nname: x\n'],
  ['with a line that was added inside it', 'a\nname: x\nmore\nb\nname: x\n', 'a\nname: x\n'],
  ['only if no edit reaches beyond it', 'A\nname: y\nB\nname: z\nc\n', undefined],
  ['and keeps an edit of the line before', 'A\nname: y\nb\nname: x\n', 'A\nname: x\n'],
  ['and keeps lines at the end', 'a\nname: x\nb\nname: x\nc\n', 'a\nname: x\nc\n'],
])('undoes a change %s', (_, current, undone) => {
  const change = { before: 'a\nname: x\n', after: 'a\nname: x\nb\nname: x\n' }
  expect(undoEdit({ ...change, lines: [{ first: 2, last: 3 }] }, current)?.text).toBe(undone)
})

const object = (kind: string, name: string, last: string) =>
  `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\nspec:\n  ${last}\n`
const file = (...documents: string[]) => documents.join('---\n')
const pod = object('Pod', 'web', 'nodeName: a')
const service = object('Service', 'web', 'port: 80')
const edited = object('Service', 'web', 'port: 8080')
const route = object('Route', 'web', 'host: a')
const mine = object('Service', 'mine', 'port: 81')
const mineWithData = `${object('ConfigMap', 'mine', 'a: b')}  c: d\n`

/** The change that adds `service` and `route` to a file of other documents. */
function addition(above: readonly string[], below: readonly string[]) {
  const after = file(...above, service, route, ...below)
  const firstOf = (text: string) => after.slice(0, after.indexOf(text)).split('\n').length
  const lines = [service, route].map((text) => ({ first: firstOf(text), last: firstOf(text) + 5 }))
  return { before: file(...above, ...below), after, lines }
}

it.each([
  ['above it', [mine, service, route], false],
  ['between its documents', [service, mine, route], false],
  ['below it', [service, route, mine], false],
  ['below a changed last line', [edited, mine, route], true],
  ['below a changed end', [service, route.replace('host: a', 'host: b'), mine], true],
])('undoes an addition, and keeps a new document %s', (_, documents, dropsText) => {
  for (const [above, below] of [
    [[pod], []],
    [[], [pod]],
    [[pod], [mineWithData]],
  ] as const) {
    const undone = undoEdit(addition(above, below), file(...above, ...documents, ...below))
    expect(undone).toEqual({ text: file(...above, mine, ...below), dropsText })
  }
})

it('reports text that was appended to the last line of an addition', () => {
  const { before, after, lines } = addition([pod], [])
  const change = { before: before.trimEnd(), after: after.trimEnd(), lines }
  expect(undoEdit(change, `${change.after} # mine`)).toEqual({
    text: change.before,
    dropsText: true,
  })
})
