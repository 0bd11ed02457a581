// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { createPlainEditor } from './plain-editor'

it.each([
  ['web.yaml', 'kind: Pod\nmetadata:', ['\n  ']],
  ['web.yaml', 'kind: Pod', []],
  ['notes.txt', 'To do:', []],
])('Enter in %s after %j inserts %j instead of a plain line break', (name, text, expected) => {
  // jsdom has no `execCommand`.
  const execCommand = vi.fn<Document['execCommand']>(() => true)
  document.execCommand = execCommand
  const container = document.createElement('div')
  const tab = { id: 'a', origin: '', name, text, cursor: { line: 9, column: 99, scrollTop: 0 } }
  createPlainEditor({ container, tab, onChange() {}, onSelect() {} })
  const enter = new KeyboardEvent('keydown', { key: 'Enter', cancelable: true })
  container.querySelector('textarea')?.dispatchEvent(enter)
  expect(execCommand.mock.calls.map(([, , inserted]) => inserted)).toEqual(expected)
  expect(enter.defaultPrevented).toBe(expected.length > 0)
})
