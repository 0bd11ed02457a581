import { expect, onTestFinished, test } from 'vitest'
import { defaultSpec } from '../../lab/spec'
import type { LabState } from '../../lab/state'
import { hideBoot } from './booting-client'
import { Engine } from './engine'

const spec = { ...defaultSpec, masters: 1, workers: 1 }

function startSession(): Engine {
  const session = new Engine({ spec, speed: 0, onFailure: expect.fail })
  onTestFinished(() => session.close())
  return session
}

test('reads see only the end of the boot, and neither they nor later inputs count as early inputs', async () => {
  const { state: endState } = (await startSession().moment())!
  const session = startSession()
  const { transport } = session
  // A session's methods are on its prototype, and a client's are its own.
  const lab = {
    command: session.command.bind(session),
    subscribe: session.subscribe.bind(session),
    run: session.run.bind(session),
  } as Engine
  let inputCount = 0
  const client = { lab, transport, onFailure: () => {}, close: () => session.close() }
  const engine = hideBoot(client, endState, () => inputCount++)
  const states: LabState[] = []
  engine.lab.subscribe((state) => states.push(state))
  expect(states).toEqual([endState])

  const [run, node] = await Promise.all([
    engine.lab.run(),
    engine.transport.send({ method: 'GET', path: '/api/v1/nodes/worker-1' }),
    engine.lab.command([]),
  ])
  expect(run.traceHash).toBe(endState.traceHash)
  expect(node.status).toBe(200)
  expect(new Set(states.map(({ time }) => time))).toEqual(new Set([endState.time]))
  await engine.lab.command([{ type: 'speed', speed: 0 }])
  expect(inputCount).toBe(0)
})
