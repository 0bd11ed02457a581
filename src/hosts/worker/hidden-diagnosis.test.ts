import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Connection, HiddenReason } from '#engine/client/connection'
import { shellPath } from '#engine/lab/lab'
import type { RunHistory } from '#engine/lab/runs/run'
import { parseRun, serializeRun } from '#engine/lab/runs/run-file'
import { defaultSpec, withoutAddOns } from '#engine/lab/spec/spec'
import { Engine } from './engine'

const engines: Engine[] = []
let engine: Engine
let terminal: Connection

async function startEngine(past?: RunHistory): Promise<Engine> {
  const spec = { ...defaultSpec, ...withoutAddOns, masters: 1, workers: 1 }
  const started = new Engine({ spec, speed: 0, past, onFailure: expect.fail })
  engines.push(started)
  await started.booted
  return started
}

/** Types a line into the terminal, and returns its output and exit code, which `log` collects. */
async function type(line: string, hiddenReason?: HiddenReason): Promise<string | undefined> {
  const bytes = `{ ${line}; echo "exit $?"; } > out 2>&1; cat out >> log\r`
  terminal.send({ type: 'bytes', channel: 0, bytes, ...(hiddenReason && { hiddenReason }) })
  await engine.command([{ type: 'advance', by: '2s' }])
  return engine.cluster.readHomeFile('out')
}

beforeAll(async () => {
  engine = await startEngine()
  terminal = engine.transport.connect({ method: 'POST', path: shellPath }, () => {})
})
afterAll(() => {
  for (const started of engines) started.close()
})

describe('while explanations are hidden', () => {
  const check = "diagnosis('control-plane').state"
  const refusal = 'lab: Explanations are hidden in this exercise.\nexit 2\n'

  it('`lab diagnose` names the reason, and works again afterwards', async () => {
    expect(await type('lab diagnose', 'exercise')).toBe(refusal)
    expect(await type('lab diagnose')).toMatch(/^control-plane +ok\n.*exit 0\n$/s)
    expect(await type('lab diagnose', 'question')).toContain('until you predict.\nexit 2')
  })

  it('`lab result` refuses too', async () => {
    expect(await type('lab result')).toMatch(/^There is no result yet/)
    await type('kubectl create deployment web --image=nginx')
    await engine.command([{ type: 'advance', by: '10s' }])
    expect(await type('lab result', 'question')).toContain('until you predict.\nexit 2')
    expect(await type('lab result')).toMatch(/^Running after \d s\. web has 1 pod ready\./)
  })

  it('`lab eval` refuses only a check that reads the diagnosis', async () => {
    expect(await type(`lab eval "${check}"`, 'exercise')).toBe(refusal)
    expect(await type('lab eval "1 + 1"', 'exercise')).toBe('2\nexit 0\n')
    expect(await type('lab eval "has(lab.diagnosis)"')).not.toContain('true')
    expect(await type(`lab eval "${check}"`)).toBe('ok\nexit 0\n')
  })

  it("a lesson's checks and scripts read the diagnosis", async () => {
    await type('true', 'challenge')
    const goals = [`${check} == 'ok'`]
    await engine.command([{ type: 'beginStep', step: 0, goals, mistakes: [], choices: [] }])
    expect(engine.cluster.stepStatuses?.[0]?.goals).toEqual([{ holds: true }])
    const [result] = await engine.command([
      { type: 'typeLine', session: 'a', line: 'lab diagnose' },
    ])
    expect(result).toMatchObject({ typed: { exitCode: 0 } })
  })

  it('a replay refuses the same lines, also on another engine', async () => {
    await type('lab diagnose', 'exercise')
    const run = await engine.run()
    const file = parseRun(serializeRun({ ...run, engine: 'test' }))
    if (!file.ok) throw new Error(file.error)
    const log = engine.cluster.readHomeFile('log')

    const replayed = await startEngine(file.run)
    expect(replayed.cluster.readHomeFile('log')).toBe(log)
    expect((await replayed.run()).traceHash).toBe(run.traceHash)

    // Without the recorded state, the restore can't repair the file.
    const restored = await startEngine({ ...file.run, restore: { objects: [], mentions: '' } })
    expect(restored.cluster.readHomeFile('log')).toBe(log)
  })
})
