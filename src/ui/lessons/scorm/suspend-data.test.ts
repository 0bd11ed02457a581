import { expect, it } from 'vitest'
import lesson from '../../../testing/stored/testdata/lesson-1.md?raw'
import sample from '../../../testing/stored/testdata/progress-2.json?raw'
import { type ProgressFile, parseProgressFile } from '../homework/progress-file'
import { noProgress } from '../progress-format'
import { decodeSuspendData, encodeSuspendData } from './suspend-data'

const { progress, proofs } = parseProgressFile(sample, '') as ProgressFile
const data = encodeSuspendData('id', { progress, proofs }, lesson)

it.each([lesson, lesson.repeat(50)])('keeps the progress and its proofs (%#)', (text) => {
  const decoded = decodeSuspendData(encodeSuspendData('id', { progress, proofs }, text), text)
  expect(decoded).toEqual({ progress, proofs: proofs.toReversed() })
})

it("leaves out a proof that doesn't fit", () => {
  const large = { ...proofs[0]!, revision: Array.from({ length: 5000 }, (_, n) => n).join() }
  expect(encodeSuspendData('id', { progress, proofs: [...proofs, large] }, lesson)).toBe(data)
})

it('keeps the progress if the lesson has changed, or the data is truncated', () => {
  expect(decodeSuspendData(data, `${lesson}!`)).toEqual({ progress, proofs: [] })
  expect(decodeSuspendData(data.slice(0, -100), lesson)).toEqual({ progress, proofs: [] })
})

it.each(['', 'a.b.c.d', 'id.AAAA'])('reads %j as no progress', (text) => {
  expect(decodeSuspendData(text, lesson)).toEqual({ progress: noProgress, proofs: [] })
})
