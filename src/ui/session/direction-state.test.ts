import { afterEach, expect, it } from 'vitest'
import {
  chooseView,
  direct,
  restoreDirection,
  showEverything,
  stageView,
  useDirection,
} from './direction-state'

afterEach(() => {
  direct('follow', undefined)
  direct('lesson', undefined)
  chooseView('machines')
})

it('returns to the saved view when the direction ends', () => {
  chooseView('tables')
  direct('lesson', { view: 'app', focus: [] })
  expect(stageView()).toBe('app')
  direct('lesson', undefined)
  expect(stageView()).toBe('tables')
})

it("keeps the user's view while Follow moves on, and then shows the lesson's picture", () => {
  const lesson = { view: 'machines', focus: [{ type: 'visitors' }] } as const
  direct('lesson', lesson)
  direct('follow', { view: 'machines', focus: [] })
  chooseView('app')
  direct('follow', { view: 'machines', focus: [], open: { kind: 'etcd' } })
  expect(stageView()).toBe('app')
  direct('follow', undefined)
  expect(useDirection.getState().shown).toEqual(lesson)
  showEverything()
  expect(useDirection.getState().shown.focus).toEqual([])
  restoreDirection()
  expect(useDirection.getState().shown).toEqual(lesson)
})
