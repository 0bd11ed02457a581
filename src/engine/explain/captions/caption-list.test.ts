import { expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { CaptionList, captionsMax } from './caption-list'

const draft = { time: 0, step: 1, tone: 'plain', reason: 'Test', text: 'A.', subjects: [] } as const

it('drops the oldest captions beyond its bound, and ignores their revisions', () => {
  const list = new CaptionList()
  for (let count = 0; count < captionsMax + 5; count++) list.add(draft)
  list.revise(1, { text: 'B.' })
  expect(list.all()).toHaveLength(captionsMax)
  expect(list.all()[0]).toMatchObject({ id: 6, text: 'A.' })
})

it('lets a happening join a caption only if its cause cannot lie between them', () => {
  const list = new CaptionList()
  const id = list.add(draft)
  list.add({ ...draft, namespace: 'kube-system' })
  expect(list.canExtend(id, seconds(10))).toBe(true)
  list.add(draft)
  expect(list.canExtend(id, seconds(10))).toBe(false)
  expect(list.canExtend(id, 1)).toBe(true)
  list.add({ ...draft, isInput: true })
  expect(list.canExtend(id, 1)).toBe(false)
})
