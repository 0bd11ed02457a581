import { expect, it, onTestFinished, vi } from 'vitest'
import { defaultSpec } from '#engine/lab/spec/spec'
import type { StartEngine } from '#hosts/worker/client'
import { Engine } from '#hosts/worker/engine'
import { openSession } from '../open-session'
import { Run } from '../owners/run'
import { timeOf } from '../owners/session'
import { pageFixture } from '../owners/session-fixture'
import { Rewinder } from './rewinder'

it('steps through captions without an engine, and continues from a moment that gets an input', async () => {
  const engines: Engine[] = []
  const startEngine: StartEngine = (spec, { past } = {}) => {
    const lab = new Engine({ spec, past, speed: 0, onFailure: expect.fail })
    engines.push(lab)
    return { lab, transport: lab.transport, onFailure: vi.fn(), close: () => lab.close() }
  }
  const spec = { ...defaultSpec, masters: 1, workers: 3 }
  const page = pageFixture({ startEngine })
  const present = openSession(page, startEngine(spec), { spec })
  page.run = new Run({ spec, id: undefined }, present)
  const rewinder = new Rewinder(page.run)
  onTestFinished(() => page.close())
  const shown = () => page.shown
  const powerOff = (machine: string) => shown().engine.lab.command([{ type: 'powerOff', machine }])
  const offMachines = () =>
    shown()
      .lab.get()!
      .machines.flatMap(({ id, power }) => (power === 'off' ? id : []))
  present.engine.lab.record({ captions: true })
  for (const type of ['powerOff', 'powerOn'] as const) {
    await present.engine.lab.command([
      { type, machine: 'worker-1' },
      { type: 'advance', by: '2s' },
    ])
  }

  const { time: end } = await present.engine.lab.state()
  await Promise.all(([1, -1, -1, -1] as const).map((step) => rewinder.stepCaption(step)))
  expect(timeOf(present)).toBe(end)
  expect(offMachines()).toEqual([])
  expect(shown().cluster.nodes.all()).toHaveLength(4)
  expect(rewinder.get().canStepBack).toBe(false)
  await rewinder.stepCaption(1)
  expect(rewinder.get().caption?.text).toContain('worker-1')
  expect(offMachines()).toEqual(['worker-1'])
  expect(engines).toHaveLength(1)

  const time = timeOf(shown())
  expect(await powerOff('worker-3')).toMatchObject([{ ok: true, time: time + 1 }])
  expect(offMachines()).toEqual(['worker-1', 'worker-3'])
  expect(engines.map(({ driver }) => driver.isStopped)).toEqual([true, false])
  await rewinder.stepCaption(-1)
  expect(offMachines()).not.toContain('worker-3')
})
