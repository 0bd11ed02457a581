import { expect, it } from 'vitest'
import { LineEditor, type TabCompletion } from './line-editor'

/**
 * Creates a line editor on a screen that discards output. Records submitted lines, interrupts and
 * ends of input.
 */
function createEditor(
  history: readonly string[] = [],
  completion: TabCompletion = { from: 0, words: [] },
) {
  const submitted: string[] = []
  const signals: string[] = []
  const editor = new LineEditor(
    { write: () => {}, columns: 80, column: 4 },
    {
      history,
      isEchoed: false,
      submit: (line) => submitted.push(line),
      interrupt: () => signals.push('interrupt'),
      end: () => signals.push('end'),
      complete: () => Promise.resolve(completion),
    },
  )
  const keys = (...typed: readonly string[]) => {
    for (const key of typed) editor.handleInput(key)
  }
  return { editor, keys, submitted, said: signals }
}

const [left, up, down] = ['\x1b[D', '\x1b[A', '\x1b[B']

it("supports bash's editing keys", () => {
  const { editor, keys, submitted } = createEditor()
  keys(...'get pods'.split(''), '\x01', ...'kubectl '.split(''), '\x05', left, '\x7f', '\x05', 's')
  expect(editor.text).toBe('kubectl get poss')
  keys('\x17', ...'svc'.split(''), '\r')
  expect(submitted).toEqual(['kubectl get svc'])
  expect(editor.text).toBe('')
  keys('a', 'b', '\x15', '\x19', '\x19')
  expect(editor.text).toBe('abab')
})

it('browses and searches the history, and restores the draft line', () => {
  const { editor, keys } = createEditor(['ls', 'kubectl get pods', 'date'])
  keys('x', up, up)
  expect(editor.text).toBe('kubectl get pods')
  keys(up, up, down, down, down)
  expect(editor.text).toBe('x')
  keys('\x15', '\x12', 'p', 'o')
  expect(editor.text).toBe('kubectl get pods')
})

it('reports Ctrl+C, and Ctrl+D only on an empty line', () => {
  const { editor, keys, said: signals } = createEditor()
  keys('a', '\x04', '\x03', '\x04')
  expect(signals).toEqual(['interrupt', 'end'])
  expect(editor.text).toBe('')
})

it('completes a unique match, or else the common prefix', async () => {
  const unique = createEditor([], { from: 4, words: ['pods'] })
  unique.keys(...'get po'.split(''), '\t')
  await Promise.resolve()
  expect(unique.editor.text).toBe('get pods ')
  const ambiguous = createEditor([], { from: 0, words: ['describe', 'delete'] })
  ambiguous.keys('d', '\t')
  await Promise.resolve()
  expect(ambiguous.editor.text).toBe('de')
})

it('runs pasted lines without their prompts, except for the last line', () => {
  const { editor, keys, submitted } = createEditor()
  keys('$ kubectl get pods\nNAME   READY\n$ echo \u201chi\u201d')
  expect(submitted).toEqual(['kubectl get pods'])
  expect(editor.text).toBe('echo "hi"')
})
