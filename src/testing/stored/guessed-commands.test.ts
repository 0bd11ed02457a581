// In earlier versions, a typed command succeeded if its program wasn't simulated. In these samples, two
// such commands are followed by `&& kubectl create cm`.
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import type { RecordedRun } from '#engine/lab/runs/run'
import { parseRun, serializeRun } from '#engine/lab/runs/run-file'
import { Engine } from '#hosts/worker/engine'
import { checkText } from './other-engine'
import { parseValidLesson } from './student'
import { SimulatedUser } from './user'

const pathOf = (name: string) => path.join(import.meta.dirname, 'testdata', name)
const read = (name: string) => fs.readFileSync(pathOf(name), 'utf8')

function parse(text: string): RecordedRun {
  const parsed = parseRun(text, 'this engine')
  return parsed.ok ? parsed.run : expect.fail(parsed.error)
}

async function open(run: RecordedRun, isExact = false): Promise<Engine> {
  const restore = isExact ? undefined : { objects: run.objects, state: run.state, mentions: '' }
  const past = { ...run, restore }
  const session = new Engine({ spec: run.spec, past, speed: 0, onFailure: expect.fail })
  await session.booted
  return session
}

it('verifies an earlier result, whose Start has such a command too', async () => {
  const lesson = parseValidLesson(read('lesson-guesses.md'))
  const { reason, scores } = await checkText(lesson, read('result-guesses.json'))
  expect(reason ?? scores?.steps).toEqual(['done'])
})

it('restores its run, fails a new command, and then replays both exactly', async () => {
  const { revision: _, ...stored } = JSON.parse(read('result-guesses.json')).runs[0]
  const session = await open(parse(JSON.stringify(stored)))
  const user = new SimulatedUser(session)
  // No repair writes this file.
  expect(await user.output('kubectl exec app -- ls /tmp')).toBe('done')
  await user.output("kubectl exec app -- sh -c 'migrate || touch /tmp/refused'")
  const text = serializeRun({ ...(await session.run()), engine: 'recorded', version: '1.5.0' })
  const again = await open(parse(text), true)
  expect((await again.run()).traceHash).toBe(parse(text).traceHash)
  for (const item of [session, again]) item.close()
})

it('restores a later run, in which only the marked commands succeed', async () => {
  const session = await open(parse(read('run-guesses.json')))
  expect(await new SimulatedUser(session).output('kubectl exec app -- ls /tmp')).toBe(
    'done\nrefused',
  )
  session.close()
})
