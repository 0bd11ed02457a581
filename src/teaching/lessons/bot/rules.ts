// The bot's five rules, as functions from what a play observed to the problems that it shows.
import type { CheckStatus, StepStatus } from '#engine/lab/lessons/lesson-step'
import { seconds } from '#engine/sim/time'
import type { CheckedItem, Mistake, Problem, Step } from '../format/lesson'
import { plainText } from '../format/plain-text'
import { shownNames } from '../format/show'
import { describeFailure, hasFailed, type PlayedCommand } from '../play/commands'

/** A step's final status, and the commands that were played in it. */
export interface StepAttempt {
  readonly status: StepStatus
  readonly commands: readonly PlayedCommand[]
}

export const quote = ({ sentence }: CheckedItem): string => `"${plainText(sentence)}"`

export const sentences = (...parts: readonly (string | undefined)[]): string =>
  parts.filter(Boolean).join(' ')

export const describeError = (check: CheckStatus | undefined): string | undefined =>
  check?.error && `Its check failed: ${check.error.replace(/\.?$/, '.')}`

/** Describes the last command that failed. Undefined if none did. */
export function describeCommands({ commands }: Pick<StepAttempt, 'commands'>): string | undefined {
  const failed = commands.findLast(hasFailed)
  return failed && describeFailure(failed)
}

/** The time from a step's start until it was done, in whole seconds. Undefined if it isn't done. */
export function durationSeconds({ beganAt, doneAt }: StepStatus): number | undefined {
  return doneAt === undefined ? undefined : Math.round((doneAt - beganAt) / seconds(1))
}

/** Rule 1: no step with goals is done at its start. */
export function checkStart(step: Step, status: StepStatus): readonly Problem[] {
  if (status.doneAt === undefined || step.goals.length === 0) return []
  const message = `The step "${step.title}" is done at its start. Add a goal that needs an action.`
  return [{ line: step.line, message }]
}

/** Rule 1: no challenge solves itself in ten idle minutes. */
export function checkIdle(step: Step, status: StepStatus): readonly Problem[] {
  if (status.doneAt === undefined) return []
  const duration = `${durationSeconds(status)} idle seconds`
  const message = `The challenge solves itself: "${step.title}" is done after ${duration}.`
  return [{ line: step.line, message }]
}

/** Rule 2: the solution finishes the step within ten minutes, with no mistake shown. */
export function checkSolution(
  step: Step,
  attempt: StepAttempt,
  beforeMoves: StepStatus,
): readonly Problem[] {
  const shown = step.mistakes.flatMap(({ message: item }, index) => {
    if (!attempt.status.mistakesMade.includes(index)) return []
    const when = beforeMoves.mistakesMade.includes(index)
      ? "at the step's start, before any action"
      : 'while the solution is played'
    const message = `The mistake ${quote(item)} is shown ${when}. Narrow its check.`
    return [{ line: item.line, message }]
  })
  return [...(attempt.status.doneAt === undefined ? unmetGoals(step, attempt) : []), ...shown]
}

function unmetGoals(step: Step, attempt: StepAttempt): readonly Problem[] {
  const lead = `The solution doesn't finish "${step.title}" within ten minutes.`
  const commands =
    attempt.commands.length === 0
      ? 'The step has no commands. Add an "sh" block to Do or Solution.'
      : describeCommands(attempt)
  const problems = step.goals.flatMap((goal, index) => {
    const check = attempt.status.goals[index]
    const unmet = `The goal ${quote(goal)} doesn't hold.`
    const message = sentences(lead, unmet, describeError(check), commands)
    return check?.holds ? [] : [{ line: goal.line, message }]
  })
  if (problems.length > 0) return problems
  const message = sentences(lead, 'Its goals never held together for five seconds.', commands)
  return [{ line: step.line, message }]
}

/** Returns the choices whose checks held when the step was done. */
export function rightChoices({ prediction }: Step, status: StepStatus): readonly CheckedItem[] {
  return prediction?.choices.filter((_, index) => status.choices?.[index]?.holds) ?? []
}

/** The right choice of a step in an earlier play. */
export interface EarlierChoice {
  readonly choice: CheckedItem
  readonly seed: number
}

/** Rule 3: exactly one choice is right, and it is the same in every play. */
export function checkChoices(
  step: Step,
  status: StepStatus,
  earlier: EarlierChoice | undefined,
): readonly Problem[] {
  if (!step.prediction || status.doneAt === undefined) return []
  const { line, choices } = step.prediction
  const right = rightChoices(step, status)
  const name = (choice: CheckedItem): string => `${quote(choice)} (line ${choice.line})`
  const [first] = right
  if (!first) {
    const errors = choices.map((choice, index) => {
      const error = describeError(status.choices?.[index])
      return error && `${name(choice)}: ${error}`
    })
    return [{ line, message: sentences('No choice is right when the step is done.', ...errors) }]
  }
  if (right.length > 1) {
    return [{ line, message: `More than one choice is right: ${right.map(name).join(' and ')}.` }]
  }
  if (!earlier || earlier.choice.line === first.line) return []
  const other = `with seed ${earlier.seed} it is ${name(earlier.choice)}`
  return [{ line, message: `The right choice is ${name(first)}, but ${other}.` }]
}

/** Rule 4 can't be tested for a mistake without commands. */
export function checkMistakeMoves({ message, moves }: Mistake): readonly Problem[] {
  if (moves.some(({ type }) => type === 'script')) return []
  const advice = 'Add an "sh" block that leads to it.'
  return [
    { line: message.line, message: `The mistake ${quote(message)} has no commands. ${advice}` },
  ]
}

/** Rule 4: each mistake shows its message and doesn't finish the step. */
export function checkMistake(
  step: Step,
  mistake: Mistake,
  attempt: StepAttempt,
): readonly Problem[] {
  const { status } = attempt
  const index = step.mistakes.indexOf(mistake)
  const { line } = mistake.message
  const subject = `The mistake ${quote(mistake.message)}`
  if (status.doneAt !== undefined) {
    const advice = 'Add a goal that the mistake breaks.'
    const message = `${subject} finishes the step after ${durationSeconds(status)} s. ${advice}`
    return [{ line, message }]
  }
  if (status.mistakesMade.includes(index)) return []
  const lead = `${subject} isn't shown within ten minutes of its commands.`
  const message = sentences(lead, describeError(status.mistakes[index]), describeCommands(attempt))
  return [{ line, message }]
}

/** Rule 5: each name of `Show` matches at some time in the step, and each of Why's at its end. */
export function checkShow(step: Step, { shown }: StepStatus): readonly Problem[] {
  return shownNames(step).flatMap((name, index) => {
    const isInWhy = step.whyShow?.names.includes(name)
    const check = shown?.[index]
    if (isInWhy ? check?.holds : check?.hasHeld) return []
    const when = isInWhy ? 'when Why is shown' : 'during the step'
    const objectAdvice = check?.error
      ? 'Write a kind and a name, such as deployment/web, or a machine or component.'
      : 'Check its spelling, and add -n outside the default namespace.'
    const advice = name.target.type === 'objects' ? objectAdvice : 'Correct or remove it.'
    return { line: name.line, message: `"${name.text}" matches nothing ${when}. ${advice}` }
  })
}
