import { expect, it } from 'vitest'
import { PromptDetector } from './prompt-detector'

const bytes = (text: string) => new TextEncoder().encode(text)

it.each([
  ['you@laptop:~$ ', true],
  ['created\r\n\x1b[32myou@laptop\x1b[0m:~$\x1b[0m ', true],
  ['/ # ', true],
  ['> ', true],
  ['costs 5 $ \r\n', false],
  ['Waiting for deployment', false],
])('%j ends with a prompt: %s', (output, expected) => {
  const detector = new PromptDetector()
  detector.noteLineSent()
  detector.noteOutput(bytes(output))
  expect(detector.isIdle).toBe(expected)
})

it('waits for the prompt that follows a line, unless Ctrl+C or the end comes first', async () => {
  const detector = new PromptDetector()
  detector.noteOutput(bytes('$ '))
  detector.noteLineSent()
  const interrupted = detector.wait()
  detector.cancelWaits()
  const finished = detector.wait()
  detector.noteOutput(bytes('$ '))
  detector.end()
  expect(await Promise.all([interrupted, finished, detector.wait()])).toEqual([false, true, false])
})
