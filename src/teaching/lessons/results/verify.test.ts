import { describe, expect, it } from 'vitest'
import type { RunInput } from '#engine/lab/runs/run'
import type { RunFile } from '#engine/lab/runs/run-file'
import { startEngine } from '#hosts/command/lesson-check'
import {
  attempt,
  sampleLesson as lesson,
  parseValidLesson,
  recordRun,
  sampleLessonText,
  type,
} from '../../../testing/stored/student'
import { serializeResult } from './result-file'
import { checkFile, resultRows } from './result-rows'
import type { Verifier } from './verifier'

const verifier: Verifier = { lesson, engineVersion: 'this engine', startEngine }
const scale = 'kubectl scale deployment web --replicas=2'
const reports = [{ prediction: 1, hintsUsed: 1, isSolutionShown: true }]

const note = attempt(1, 'kubectl create configmap note')
const solved = await recordRun(0, [...attempt(0, scale), ...note])
const cleanedUp = await recordRun(2, attempt(2, 'kubectl delete configmap old'))

const textOf = (runs: readonly RunFile[], name = 'Student') =>
  serializeResult({ name, lesson: lesson.title, steps: reports, runs })

async function rowOf(text: string, changes: Partial<Verifier> = {}) {
  const checked = await checkFile('a.json', text, { ...verifier, ...changes })
  return resultRows(changes.lesson ?? lesson, [checked])[0]!
}

const reasonOf = async (...runs: RunFile[]) => (await rowOf(textOf(runs))).reason
const isBeginStep = (input: RunInput) => 'command' in input && input.command.type === 'beginStep'

describe('a verified result', () => {
  it('has the steps of all its runs, and identical runs are marked even if continued', async () => {
    const first = await checkFile('a.json', textOf([solved, cleanedUp], 'A'), verifier)
    const longer = await recordRun(2, [...attempt(2, 'kubectl delete configmap old'), type('ls')])
    const copy = await checkFile('b.json', textOf([longer], 'B'), verifier)
    const [a, b] = resultRows(lesson, [first, copy])
    expect(a?.scores).toEqual({
      steps: ['done', 'done', 'done'],
      stepsDone: 3,
      failedRequests: 0,
      predictionsMade: 1,
      predictionsRight: 1,
      hintsUsed: 1,
    })
    expect(a?.notes).toEqual(['Identical run: B.', 'Saw the solution of step 1 (self-reported).'])
    expect(b?.scores).toMatchObject({ stepsDone: 1, failedRequests: undefined })
  })

  it('gains nothing from ticks and checks in the file, and counts failed requests', async () => {
    const run = await recordRun(0, [
      { type: 'beginStep', step: 0, goals: ['true'], mistakes: [], choices: ['true', 'true'] },
      type('kubectl delete deployment web; sleep 10; lab stopTraffic'),
    ])
    const file = JSON.parse(textOf([run]))
    file.stepsDone = 3
    file.steps[0].isDone = true
    file.runs[0].steps = [{ step: 0, doneAt: 1 }]
    const { scores } = await rowOf(JSON.stringify(file))
    expect(scores).toMatchObject({ stepsDone: 0, predictionsMade: 0 })
    expect(scores?.failedRequests).toBeGreaterThan(5)
  })

  it('may have a run that fails, if the others earn its steps', async () => {
    const { scores, notes } = await rowOf(textOf([cleanedUp, { ...cleanedUp, time: 1e12 }]))
    expect(scores?.stepsDone).toBe(1)
    expect(notes[0]).toMatch(/^Ignored a run that adds no step. The run lasts/)
    expect(await reasonOf(cleanedUp, { ...solved, time: 1e12 })).toMatch(/^The run lasts/)
  })

  it("names the line of a check that the teacher's copy ignores", async () => {
    const stray = parseValidLesson(
      sampleLessonText.replace('### Do\n', '$&• Soon `lab.time > 0`\n'),
    )
    const { notes } = await rowOf(textOf([cleanedUp]), { lesson: stray })
    expect(notes[0]).toMatch(/^Line \d+ of your lesson: This check would be ignored/)
  })

  it("is judged by the teacher's copy", async () => {
    const stricter = parseValidLesson(sampleLessonText.replace('Replicas == 2', 'Replicas == 3'))
    const { scores } = await rowOf(textOf([solved]), { lesson: stricter })
    expect(scores?.steps).toEqual(['not done', 'done', 'not done'])
  })

  it("doesn't count a step whose solution the page played, unless another run earns it", async () => {
    const run = await recordRun(1, note)
    const { scores, notes } = await rowOf(textOf([run]))
    expect(scores).toMatchObject({ steps: ['skipped', 'done', 'not done'], stepsDone: 1 })
    expect(notes).toContain('Skipped step 1, which the page solved.')
    const withEarlierRun = await rowOf(textOf([run, solved]))
    expect(withEarlierRun.scores).toMatchObject({
      steps: ['done', 'done', 'not done'],
      predictionsMade: 1,
    })
  })
})

describe('a result is not verified', () => {
  const otherStart = "The run doesn't begin with the lesson's Start."

  it("if its inputs don't replay to its hash", async () => {
    const changed = textOf([solved]).replace('--replicas=2', '--replicas=3')
    expect((await rowOf(changed)).reason).toBe("The run's inputs don't replay to its trace hash.")
  })

  it('if something is done before the first step', async () => {
    const run = await recordRun(2, [type('kubectl delete configmap old'), ...attempt(2, 'true')])
    expect(await reasonOf(run)).toBe(otherStart)
  })

  it('if the first step begins before the Start has ended', async () => {
    const index = cleanedUp.inputs.findIndex(isBeginStep)
    const at = cleanedUp.inputs[index - 1]!.at + 1
    const inputs = cleanedUp.inputs.with(index, { ...cleanedUp.inputs[index]!, at })
    expect(await reasonOf({ ...cleanedUp, inputs })).toBe(otherStart)
  })

  it('if the lesson has another Start', async () => {
    const other = parseValidLesson(sampleLessonText.replace('configmap old', 'configmap new'))
    expect((await rowOf(textOf([cleanedUp]), { lesson: other })).reason).toBe(otherStart)
  })

  it.each([
    [[], 'The run begins no step.'],
    [[1], 'The run begins step 2 out of order.'],
    [[0, 0], 'The run begins step 1 out of order.'],
    [[0, 1, 2], 'The run begins step 3 out of order.'],
    [[0, 3], "The run has a step 4, and the lesson doesn't."],
  ])('if it begins the steps %j', async (steps, reason) => {
    const inputs = steps.map((step): RunInput => {
      return {
        at: 1,
        command: { type: 'beginStep', step, goals: ['1'], mistakes: [], choices: [] },
      }
    })
    expect(await reasonOf({ ...solved, inputs })).toBe(reason)
  })

  it('with another cluster, too many runs, no run or an endless one', async () => {
    const spec = { ...solved.spec, workers: 9 }
    expect(await reasonOf({ ...solved, spec })).toBe("The run's cluster isn't the lesson's.")
    expect(await reasonOf(...Array(13).fill(solved))).toBe('The result has more than 12 runs.')
    expect(await reasonOf()).toBe('The result has no run.')
    expect(await reasonOf({ ...solved, time: 1e12 })).toMatch(/^The run lasts 11 d 13 h/)
  })

  it('if its replay takes too long', async () => {
    const { reason } = await rowOf(textOf([solved]), { timeoutMs: 0 })
    expect(reason).toMatch(/^The replay took longer than/)
  })

  it.each([
    ['{"kubarium": "result", "for', /isn't JSON/],
    ['[]', /isn't a result/],
    ['{"kubarium":"result","format":3}', /^A later version of Kubarium/],
    ['{"kubarium":"result","format":1,"name":{}}', /damaged/],
    ['{"kubarium":"result","format":1,"name":"","lesson":"","steps":[],"runs":[1]}', /run 1/],
  ])('if the file is %s', async (text, reason) => {
    expect((await rowOf(text)).reason).toMatch(reason)
  })
})

it('rejects when it is cancelled, and closes its cluster', async () => {
  const controller = new AbortController()
  let open = 0
  const checking = checkFile('a.json', textOf([solved]), {
    ...verifier,
    lesson: parseValidLesson(sampleLessonText),
    signal: controller.signal,
    startEngine: (spec, past) => {
      const engine = startEngine(spec, past)
      open += 1
      queueMicrotask(() => controller.abort(new Error('cancelled')))
      const close = () => {
        open -= 1
        engine.close()
      }
      return { ...engine, close }
    },
  })
  await expect(checking).rejects.toThrow('cancelled')
  expect(open).toBe(0)
})
