// The bot's plays of an exam. Its tasks are independent, so one play tries something in each of them.

import type { Play } from '../bot/plays'
import type { Round } from '../bot/rounds'
import type { Lesson, Move, Problem, Step } from '../format/lesson'
import { mistakeMoves, solutionMoves } from '../format/moves'
import type { OnCommand, PlayedCommand } from '../play/commands'
import { beginExam, finishExam } from '../play/exam'
import { idle } from '../play/play-to-step'
import { send } from '../play/send'
import { playStart } from '../play/start'
import { playMovesUntil, readingTime, solutionSession, stepTimeout } from '../play/step'
import { checkIdleTask, checkSolvedTask, checkTaskMistake, type TaskAttempt } from './rules'

interface Plan {
  readonly title: string
  /** The tasks to play and check, in that order. */
  readonly tasks: readonly Step[]
  /** Undefined if the play only waits. */
  movesOf?(task: Step): readonly Move[]
  check(task: Step, attempt: TaskAttempt): readonly Problem[]
}

/** Returns a play for each position in `solutions`. A full round also has all the other plays. */
export function planExamPlays({ steps }: Lesson, { solutions, isFull }: Round): readonly Play[] {
  const titleOf = (index: number) => (index === 0 ? 'solutions' : `solutions number ${index + 1}`)
  const solved = solutions.map((index) => solutionPlan(titleOf(index), steps, index))
  if (!isFull) return solved.map(playOf)
  const mistakeCount = Math.max(...steps.map(({ mistakes }) => mistakes.length))
  return [
    ...solved,
    solutionPlan('solutions in reverse', steps.toReversed(), 0),
    { title: 'exam with no action', tasks: steps, check: checkIdleTask },
    ...Array.from({ length: mistakeCount }, (_, index) => mistakePlan(steps, index)),
  ].map(playOf)
}

function solutionPlan(title: string, tasks: readonly Step[], index: number): Plan {
  return {
    title,
    tasks,
    movesOf: (task) => solutionMoves(task, index),
    check: (task, attempt) => checkSolvedTask(task, attempt, title),
  }
}

function mistakePlan(tasks: readonly Step[], index: number): Plan {
  return {
    title: `mistakes number ${index + 1}`,
    tasks: tasks.filter(({ mistakes }) => index < mistakes.length),
    movesOf: (task) => mistakeMoves(task, task.mistakes[index]!),
    check: (task, attempt) => checkTaskMistake(task, attempt, index),
  }
}

function playOf({ title, tasks, movesOf, check }: Plan): Play {
  const run: Play['run'] = async (lab, { lesson, pause, isQuick, onEvent }) => {
    const onCommand: OnCommand = (command) => onEvent({ type: 'command', command })
    const failure = await playStart(lab, lesson.start, onCommand)
    if (failure) return [failure]
    await beginExam(lab, lesson)
    await idle(lab, movesOf || isQuick ? readingTime : stepTimeout)
    const commands: (readonly PlayedCommand[])[] = []
    for (const task of tasks) {
      const deadline = (await lab.state()).time + stepTimeout
      commands.push(await playMovesUntil(lab, movesOf?.(task) ?? [], { deadline, onCommand }))
      await send(lab, { type: 'closeShell', session: solutionSession })
      await idle(lab, pause)
    }
    const results = await finishExam(lab)
    return tasks.flatMap((task, position) =>
      check(task, { ...results[lesson.steps.indexOf(task)]!, commands: commands[position]! }),
    )
  }
  return { title, step: 0, needsOpenStep: false, run }
}
