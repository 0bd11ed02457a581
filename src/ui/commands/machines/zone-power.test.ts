import { beforeEach, expect, it, vi } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import { defaultSpec } from '#engine/lab/spec/spec'
import { lab, machine } from '../../kinds/machine/lab-fixture'
import type { Page } from '../../session/owners/page'
import { pageFixture, sessionFixture } from '../../session/owners/session-fixture'
import { noticeStore } from '../../session/view/ui-state'
import { latestUndoable } from '../undo-history'
import { machinesToPower, setZonePower, zoneActions } from './zone-power'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

const workers = ['w1', 'w2', 'w3', 'w4']
const state = lab([
  machine('master-1', { zone: 'a' }),
  ...workers.map((id) => machine(id, { zone: 'a' })),
  machine('broken', { zone: 'a', power: 'off' }),
  machine('w5', { zone: 'b' }),
  machine('no-zone'),
])

it("includes the zone's masters only if the user runs them", () => {
  const hosted = sessionFixture(state, { page, spec: { ...defaultSpec, hosted: true } }).session
  expect(machinesToPower(hosted, 'a', 'off')).toEqual(workers)
  expect(machinesToPower(sessionFixture(state).session, 'a', 'off')).toEqual([
    'master-1',
    ...workers,
  ])
})

it('offers the actions that would change a machine', () => {
  const labels = zoneActions(sessionFixture(state).session).map(({ label }) => label)
  expect(labels).toEqual(['Power off zone a', 'Power on zone a', 'Power off zone b'])
})

it('has one undo, which leaves off a machine that was off before', async () => {
  const sent: (readonly LabCommand[])[] = []
  const command = async (commands: readonly LabCommand[]) => {
    sent.push(commands)
    return commands.map(() => ({ ok: true }))
  }
  await setZonePower(
    sessionFixture(state, { page, engine: { lab: { command } } }).session,
    'a',
    'off',
  )
  expect(noticeStore(page).getState().notice?.text).toContain('Powered off 5 machines in zone a.')
  await latestUndoable(page.shown)?.undo()
  expect(sent[1]).toEqual(['master-1', ...workers].map((id) => ({ type: 'powerOn', machine: id })))
  await vi.dynamicImportSettled()
})
