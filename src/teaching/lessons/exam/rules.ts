// The bot's rules for exams, as functions from a task's result to the problems that it shows.
import type { TaskResult } from '#engine/lab/lessons/lesson-step'
import { describeCommands, describeError, quote, sentences } from '../bot/rules'
import type { Problem, Step } from '../format/lesson'
import type { PlayedCommand } from '../play/commands'
import { isFullScore, scoreTask } from './score'

export interface TaskAttempt extends TaskResult {
  readonly commands: readonly PlayedCommand[]
}

/** Doing nothing scores 0, shows no mistake, and leaves something to earn. */
export function checkIdleTask(task: Step, result: TaskResult): readonly Problem[] {
  if (result.goals.every(({ heldAtStart }) => heldAtStart)) {
    const message = `The task "${task.title}" is done at the start. Add a goal that needs an action.`
    return [{ line: task.line, message }]
  }
  const changed = task.goals.flatMap((goal, index) => {
    const { holds, heldAtStart } = result.goals[index]!
    if (holds === heldAtStart) return []
    const fault = holds ? 'earns points' : 'holds at the start, but breaks'
    const message = `The goal ${quote(goal)} ${fault} with no action. Let Start wait, or change the check.`
    return { line: goal.line, message }
  })
  return [...changed, ...shownMistakes(task, result, 'with no action')]
}

/** A solution earns all its task's points, and shows no mistake. `play` is the play's title. */
export function checkSolvedTask(
  task: Step,
  attempt: TaskAttempt,
  play: string,
): readonly Problem[] {
  const unmet = task.goals.flatMap((goal, index) => {
    const check = attempt.goals[index]
    const lead = `The goal ${quote(goal)} doesn't hold after the ${play}.`
    const message = sentences(lead, describeError(check), describeCommands(attempt))
    return check?.holds ? [] : { line: goal.line, message }
  })
  return [...unmet, ...shownMistakes(task, attempt, `after the ${play}`)]
}

function shownMistakes(task: Step, result: TaskResult, when: string): readonly Problem[] {
  return task.mistakes
    .filter((_, index) => result.mistakes[index]?.holds)
    .map(({ message: item }) => ({
      line: item.line,
      message: `The mistake ${quote(item)} is shown ${when}. Narrow its check.`,
    }))
}

/** The task's mistake at `index` loses points, and the review shows its message. */
export function checkTaskMistake(
  task: Step,
  attempt: TaskAttempt,
  index: number,
): readonly Problem[] {
  const { message: item } = task.mistakes[index]!
  const { line } = item
  const subject = `The mistake ${quote(item)}`
  if (isFullScore(scoreTask(task, attempt))) {
    return [{ line, message: `${subject} loses no points. Add a goal that the mistake breaks.` }]
  }
  const check = attempt.mistakes[index]
  if (check?.holds) return []
  const lead = `${subject} isn't shown at the end.`
  return [{ line, message: sentences(lead, describeError(check), describeCommands(attempt)) }]
}
