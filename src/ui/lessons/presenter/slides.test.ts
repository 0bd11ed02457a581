import { describe, expect, it } from 'vitest'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import type { ClickerMove } from '../../base/input/clicker'
import { performMove } from './slide-actions'
import { canRun, moveOf, type SlideState, slideOf } from './slides'
import { isSplit, parseCount, percentOf } from './votes'

const PREDICT = '### Predict\nDoes it end?\n- Yes `lab.time > 0`\n- No `lab.time < 0`\n'
const SCRIPT = '~~~sh\nsleep 1\n~~~\n'
const GOAL = '- It ends `lab.time > 0`\n'
const WHY = '### Why\nIt had to.\n'
const STEPS = {
  full: `${PREDICT}### Do: Wait\n${SCRIPT}${GOAL}${WHY}`,
  withoutAnswer: `### Do\n${SCRIPT}${GOAL}`,
  withoutSolution: `${PREDICT}### Do\nEnd it.\n${GOAL}### Solution\n${WHY}`,
  onlyShown: '### Show\n- focus: etcd\n',
}
const EXAMPLE = '### Example\n- asked: Does it end?\n'

const statusOf = (step: number) => ({ step, beganAt: 0, goals: [], mistakes: [], mistakesMade: [] })

/** The first slide of a lesson or an example that has the same step twice. */
function begin(step: keyof typeof STEPS, head = ''): SlideState {
  const start = '### Start: minikube\n~~~yaml a.yaml\na: 1\n~~~\n'
  const steps = `## One\nFirst.\n${STEPS[step]}## Two\nSecond.\n${STEPS[step]}`
  const parsed = parseLesson(`<!-- kubarium-lesson: 3 -->\n# Title\nText.\n${head}${start}${steps}`)
  if (!parsed.ok) throw new Error(parsed.problems[0]?.message)
  return { lesson: parsed.lesson, status: statusOf(0), slide: head ? 'intro' : undefined }
}

/** Presses a key until it does nothing, in a cluster whose steps end only when they are skipped. */
async function press(direction: ClickerMove, first: SlideState, canFinish = true): Promise<string> {
  let state = first
  const change = (changes: Partial<SlideState>) => {
    state = { ...state, ...changes }
  }
  const open = async (step: number) =>
    change({ status: statusOf(step), slide: undefined, answer: undefined })
  const seen: string[] = []
  for (let before: SlideState | undefined; state !== before;) {
    before = state
    seen.push(`${state.status.step + 1}:${slideOf(state)}`)
    const host = {
      show: (slide: SlideState['slide']) => change({ slide }),
      run: () => change({ answer: 'skipped', slide: canRun(state) ? 'run' : 'task' }),
      finish: async () => {
        if (canFinish) change({ status: { ...state.status, doneAt: 1 } })
        return canFinish
      },
      restart: open,
      nextStep: () => open(state.status.step + 1),
      end: () => seen.push('end'),
    }
    await performMove(host, moveOf(state, direction))
  }
  return seen.join(' ')
}

describe('Page Down', () => {
  it.each<[keyof typeof STEPS, string]>([
    ['full', '1:task 1:run 1:answer 2:task 2:run 2:answer'],
    ['withoutAnswer', '1:task 1:run 1:run 2:task 2:run 2:run'],
    ['withoutSolution', '1:task 1:task'],
    ['onlyShown', '1:task 2:task'],
  ])('leads a lesson whose steps are %s through %s', async (step, expected) => {
    expect(await press('next', begin(step))).toBe(expected)
  })

  it('gives an example the same slides, between its introduction and the way back', async () => {
    const lesson = await press('next', begin('full'))
    expect(await press('next', begin('full', EXAMPLE))).toBe(`1:intro ${lesson} end`)
  })

  it('shows no answer of a step that has not ended', async () => {
    expect(await press('next', begin('full'), false)).toBe('1:task 1:run')
  })

  it("doesn't run a step that the teacher has solved by hand", () => {
    const solved = { ...begin('full'), status: { ...statusOf(0), doneAt: 1 } }
    expect(moveOf(solved, 'next')).toMatchObject({ type: 'finish', slide: 'answer' })
  })
})

describe('Page Up', () => {
  const end = { status: { ...statusOf(1), doneAt: 1 }, slide: 'answer', answer: 0 } as const

  it('leads back to the first slide', async () => {
    const lesson = '2:answer 2:run 2:task 1:task'
    expect(await press('back', { ...begin('full'), ...end })).toBe(lesson)
    expect(await press('back', { ...begin('full', EXAMPLE), ...end })).toBe(`${lesson} 1:intro`)
  })

  it("opens a lesson's question again", () => {
    const answered = { ...begin('full'), answer: 0 }
    expect(moveOf(answered, 'back')).toMatchObject({ type: 'restart', step: 0 })
  })
})

describe('votes', () => {
  it('are split until one choice has more than 70 percent', () => {
    const votes = [[], [0, 0], [12], [7, 3], [8, undefined, 3], [5, 5, 5]]
    expect(votes.map(isSplit)).toEqual([false, false, false, true, false, true])
  })

  it('count an empty field as no votes', () => {
    expect([0, 1, 2].map((choice) => percentOf([1, undefined, 3], choice))).toEqual([25, 0, 75])
    expect(percentOf([], 0)).toBeUndefined()
  })

  it('accept only a few digits', () => {
    expect(['', 'x', '-4', '12345'].map(parseCount)).toEqual([undefined, undefined, 4, 123])
  })
})
