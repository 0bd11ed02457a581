// The relay's test in the quick tier. The others are in `relay.test.ts`.

import { expect, it } from 'vitest'
import { poll, startClass } from './start-class'
import { eventually } from './test-relay'

it('CL21 keeps a vote that is closed, and sends its outcome', async () => {
  const { teacher, ada, expectUndisturbed } = await startClass()
  await expectUndisturbed()
  const closed = { ...poll, isClosed: true, counts: [0, 1], outcome: 'A happened.' }
  teacher.setBoard({ poll: closed })
  await eventually(() => ada.store.getState().board.poll).toEqual(closed)
  ada.vote(0)
  expect(ada.store.getState().membership.vote?.choice).toBe(1)
})
