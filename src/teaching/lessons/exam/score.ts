// Turns the results of an exam's goals into points.

import { pluralize } from '#engine/lab/explanations/words'
import type { TaskResult } from '#engine/lab/lessons/lesson-step'
import type { Step } from '../format/lesson'

export interface Score {
  /** Rounded to hundredths. */
  readonly points: number
  readonly pointsMax: number
}

export interface ExamScore extends Score {
  readonly tasks: readonly Score[]
  /** In the order of their first tasks. Empty if no task has a topic. */
  readonly topics: readonly (Score & { readonly topic: string })[]
}

type Task = Pick<Step, 'points' | 'topic'>

const round = (points: number): number => Math.round(points * 100) / 100

export const pointsOf = ({ points = 1 }: Task): number => points

/**
 * Splits a task's points evenly among the goals that didn't hold at the start. The others are guards:
 * if one is broken, the task earns nothing.
 */
export function scoreTask(task: Task, { goals }: TaskResult): Score {
  const pointsMax = pointsOf(task)
  const earning = goals.filter(({ heldAtStart }) => !heldAtStart)
  const hasBrokenGuard = goals.some(({ heldAtStart, holds }) => heldAtStart && !holds)
  if (hasBrokenGuard || earning.length === 0) return { points: 0, pointsMax }
  const share = earning.filter(({ holds }) => holds).length / earning.length
  return { points: round(pointsMax * share), pointsMax }
}

function total(scores: readonly Score[]): Score {
  return {
    points: round(scores.reduce((sum, { points }) => sum + points, 0)),
    pointsMax: round(scores.reduce((sum, { pointsMax }) => sum + pointsMax, 0)),
  }
}

/** `results` has one entry for each task. */
export function scoreExam(tasks: readonly Task[], results: readonly TaskResult[]): ExamScore {
  const scores = tasks.map((task, index) => scoreTask(task, results[index]!))
  const names = tasks.some(({ topic }) => topic) ? tasks.map(({ topic }) => topic ?? 'Other') : []
  const topics = [...new Set(names)].map((topic) => ({
    topic,
    ...total(scores.filter((_, index) => names[index] === topic)),
  }))
  return { ...total(scores), tasks: scores, topics }
}

export const isFullScore = ({ points, pointsMax }: Score): boolean => points === pointsMax

/** Rounds down, so that only a full score is 100. */
export function percentOf({ points, pointsMax }: Score): number {
  return Math.floor(Math.round(points * 100) / pointsMax)
}

export function formatScore({ points, pointsMax }: Score): string {
  return `${points} of ${pointsMax} ${pluralize(pointsMax, 'point')}`
}
