import { expect, it } from 'vitest'
import { createStore } from 'zustand'
import type { Session } from '../session/owners/session'
import { whenUp } from './when-up'

it('calls each action once, also if a paused cluster is already up', () => {
  const lab = createStore(() => ({ activity: 'booting' }))
  const session = { lab: { get: lab.getState, subscribe: lab.subscribe } } as unknown as Session
  const calls: string[] = []
  whenUp(session, () => calls.push('during the boot'))
  expect(calls).toEqual([])
  lab.setState({ activity: 'paused' })
  whenUp(session, () => calls.push('after the boot'))
  expect(calls).toEqual(['during the boot', 'after the boot'])
  lab.setState({ activity: 'playing' })
  expect(calls).toHaveLength(2)
})
