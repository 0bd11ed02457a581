import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { sampleOf } from '../../tools/test-run/landing'
import { effectsBeforeCauses } from './caption-order'
import { causeDemos } from './cause-demos'
import { knownCrashes } from './crash-demo'
import { DemoRunner } from './demo-runner'
import { machineDemos } from './machine-demos'
import { workloadDemos } from './workload-demos'

const file = new URL('./captions.txt', import.meta.url)
const isRecording = process.env.KUBARIUM_RECORD === '1'
const demos = [...machineDemos, ...workloadDemos, ...causeDemos, knownCrashes]
const SEPARATOR = '\n\n'

function recorded(): ReadonlyMap<string, string> {
  const parts = readFileSync(file, 'utf8').trimEnd().split(SEPARATOR)
  return new Map(parts.map((part) => [part.slice(2, part.indexOf('\n')), part]))
}

/**
 * Compares each demo's captions with captions.txt. After an intended change, record them again
 * with KUBARIUM_RECORD=1.
 */
describe('the captions of a demo', () => {
  const transcripts: string[] = []
  it.each(sampleOf(demos, 2))('$title', (demo) => {
    const runner = new DemoRunner(demo.spec)
    demo.play(runner)
    const text = [`# ${demo.title}`, ...runner.transcript()].join('\n')
    transcripts.push(text)
    expect(effectsBeforeCauses(runner.scenario.sim.causes, runner.captions())).toEqual([])
    const inputs = runner.captions().filter(({ isInput }) => isInput)
    const refusals = inputs.filter(
      ({ step }) => runner.scenario.sim.causes.step(step)?.verb === 'refuse',
    )
    expect(inputs.filter(({ action }) => !action)).toEqual(refusals)
    if (!isRecording) expect(text).toBe(recorded().get(demo.title))
    else if (transcripts.length === demos.length) {
      writeFileSync(file, `${transcripts.join(SEPARATOR)}\n`)
    }
  })
})
