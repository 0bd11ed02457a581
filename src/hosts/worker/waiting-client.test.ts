import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import type { Moment } from '#engine/lab/runs/moment'
import { defaultSpec } from '#engine/lab/spec/spec'
import type { LabState } from '#engine/lab/state'
import { Engine } from './engine'
import { WaitingClient } from './waiting-client'

const spec = { ...defaultSpec, masters: 1, workers: 1 }
const node = { method: 'GET', path: '/api/v1/nodes/worker-1' } as const
let booted: Moment

beforeAll(async () => {
  const engine = new Engine({ spec, speed: 0, onFailure: expect.fail })
  booted = (await engine.moment())!
  engine.close()
})

function open(moment: Moment) {
  const startEngine = vi.fn(() => {
    const lab = new Engine({ spec, speed: 0, onFailure: expect.fail })
    return { lab, transport: lab.transport, onFailure: vi.fn(), close: () => lab.close() }
  })
  const client = new WaitingClient(moment, startEngine)
  client.onInput = vi.fn()
  onTestFinished(() => client.close())
  return { client, startEngine }
}

test("a running moment starts its engine, and reads see nothing of the engine's boot", async () => {
  const { client, startEngine } = open({ ...booted, state: { ...booted.state, speed: 1 } })
  expect(startEngine).toHaveBeenCalledOnce()
  const states: LabState[] = []
  client.lab.subscribe((state) => states.push(state))
  expect(states).toEqual([client.moment.state])

  const [run, response] = await Promise.all([client.lab.run(), client.transport.send(node)])
  expect(run.traceHash).toBe(booted.state.traceHash)
  expect(response.status).toBe(200)
  expect(new Set(states.map(({ time }) => time))).toEqual(new Set([booted.state.time]))
  expect(client.onInput).not.toHaveBeenCalled()
})

test('a paused moment needs no engine for what it has recorded, a pause or a setting', async () => {
  const { client, startEngine } = open(booted)
  client.lab.record({ captions: true })
  await client.lab.command([{ type: 'speed', speed: 0 }])
  expect(await client.lab.state()).toBe(booted.state)
  expect(await client.lab.inspect({ kind: 'raft' })).toMatchObject({ kind: 'raft' })
  expect(startEngine).not.toHaveBeenCalled()

  await client.lab.command([{ type: 'powerOff', machine: 'worker-1' }])
  expect((await client.lab.state()).machines.at(-1)?.power).toBe('off')
  expect(client.onInput).toHaveBeenCalledOnce()
})

test('an input that has waited reaches the engine first, and its result follows the state', async () => {
  const { client, startEngine } = open({ ...booted, state: { ...booted.state, speed: 1 } })
  const engine: Engine = startEngine.mock.results[0]!.value.lab
  const [command, subscribe] = [vi.spyOn(engine, 'command'), vi.spyOn(engine, 'subscribe')]
  const states: LabState[] = []
  client.lab.subscribe((state) => states.push(state))

  await client.lab.command([{ type: 'powerOff', machine: 'worker-1' }])
  expect(command).toHaveBeenCalledBefore(subscribe)
  expect(states.at(-1)?.machines.at(-1)?.power).toBe('off')
})

test('only the first input shows its recorded effect, and the engine still runs each', async () => {
  const effects = ['worker-1', 'master-1'].map((machine, index) => ({
    command: { type: 'powerOff', machine } as const,
    state: { traceHash: `effect ${index}` },
  }))
  const { client } = open({ ...booted, effects })
  const hashes: string[] = []
  client.lab.subscribe(({ traceHash }) => hashes.push(traceHash))

  const results = effects.map(({ command }) => client.lab.command([command]))
  expect(hashes).toEqual([booted.state.traceHash, 'effect 0'])
  await Promise.all(results)
  const { machines } = await client.lab.state()
  expect(machines.filter(({ power }) => power === 'off')).toHaveLength(2)
})

test('Auto is configured before an input that has waited', async () => {
  const { client, startEngine } = open({ ...booted, state: { ...booted.state, speed: 1 } })
  const engine: Engine = startEngine.mock.results[0]!.value.lab
  const [pace, command] = [vi.spyOn(engine, 'pace'), vi.spyOn(engine, 'command')]

  const result = client.lab.command([{ type: 'powerOff', machine: 'worker-1' }])
  client.lab.pace({ type: 'configure', holdsAutoPauses: true, skipsWaits: 'always' })
  await result
  expect(pace).toHaveBeenCalledBefore(command)
})

test('closing ends the calls that wait', async () => {
  const { client } = open(booted)
  const [run, response] = [client.lab.run(), client.transport.send(node)]
  client.close()
  await expect(run).rejects.toThrow('the cluster was closed')
  expect((await response).status).toBe(0)
})
