import { expect, it } from 'vitest'
import { marksOf } from './marks'
import { type Life, podWith } from './pod-fixture'

const lost = { node: 'dead', started: 1, deleted: 380 }
const fresh = { created: 380, started: 381 }

it.each<[string, Life[], string]>([
  ['an old and a young pod', [{ started: 1 }, fresh], '- new'],
  ['a long pull', [{ created: 200, started: 390 }], 'new'],
  ['a later generation', [fresh, { created: 395 }], '- new'],
  ['a pod that the scheduler has yet to see', [{ created: 400, node: '' }], 'born'],
  ['a pod that no scheduler sees', [{ created: 390, node: '' }], 'new'],
  ['a bare pod, which has no socket', [{ created: 400, node: '', owner: '' }], 'new'],
  ['a replacement', [lost, fresh], 'replaced new'],
  ['one replacement for two pods', [lost, lost, fresh], 'replaced - new'],
  ['a replacement without a node', [lost, { created: 380, node: '' }], '- new'],
  ['a pod that is not yet evicted', [{ node: 'dead', started: 1 }, fresh], '- new'],
  ["a StatefulSet's pod", [{ ...lost, owner: 'StatefulSet' }, fresh], '- new'],
  ['many new pods', Array(9).fill(fresh), '- - - - - - - - -'],
])('marks %s after 400 s', (_, lives, expected) => {
  const pods = lives.map((life, index) => podWith(`web-${index}`, life))
  const marks = marksOf(pods, 400_000, ({ spec }) => spec.nodeName === 'dead')
  expect(pods.map((_, index) => marks[`default/web-${index}`] ?? '-').join(' ')).toBe(expected)
})
