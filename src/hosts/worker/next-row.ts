// Runs the clock to the next row of a followed story.

import type { NextRowRequest, NextRowResult } from '#engine/lab/explanations/story'
import { isSpeed } from '#engine/lab/runs/run'
import type { CauseStep } from '#engine/sim/causes'
import type { Micros } from '#engine/sim/time'
import type { Driver } from './driver'
import { nextRowTimeout, settlePollInterval } from './timeouts'

type Status = NextRowResult['status']

/** Implements `LabChannel.nextRow`. The clock stops at the end of a microsecond, as a replay does. */
export async function runToNextRow(
  driver: Driver,
  { question = 'follow', anchor, rowCount: shownCount }: NextRowRequest,
  isCancelled: () => boolean,
): Promise<NextRowResult> {
  const { cluster, stories } = driver
  const { sim } = cluster
  if (!stories) return { status: 'cancelled', story: undefined, time: sim.now }
  let story = stories.follow(anchor)
  // Explain lists the anchor's causes first, and their number doesn't grow.
  const rowCount = Math.max(0, shownCount - (stories.story({ question, anchor })?.anchorIndex ?? 0))
  const runUntil = async (time: Micros, reached: () => boolean) => {
    if (!isCancelled() && !reached())
      await driver.runFor(time - sim.now, { reached, every: 'event' })
  }

  const detector = cluster.createSettleDetector()
  let nextPoll = sim.now + settlePollInterval
  let isSettled = false
  let lastRead = sim.causes.lastId
  const status = (): Status | undefined => {
    if (lastRead !== sim.causes.lastId) story ??= stories.follow(anchor)
    lastRead = sim.causes.lastId
    story?.update()
    if (story && story.rowCount > rowCount) return 'row'
    if (story?.isFull) return 'full'
    if (sim.now >= nextPoll) {
      nextPoll = sim.now + settlePollInterval
      const canContinue =
        story && (story.hasPendingTimer(sim.now) || isLineRunning(driver, story.root))
      isSettled = detector.settled() && !canContinue
    }
    return isSettled ? 'settled' : undefined
  }

  await runUntil(sim.now + nextRowTimeout, () => status() !== undefined)
  const result = status() ?? 'timedOut'
  const moment = story?.momentOf(rowCount)
  if (moment !== undefined && moment > sim.now) await runUntil(moment, () => false)
  driver.guard(() => sim.runUntil(sim.now))
  return {
    status: isCancelled() ? 'cancelled' : result,
    story: stories.story({ question, anchor }),
    time: sim.now,
  }
}

/** Whether a step is a typed line whose shell hasn't returned to its prompt. */
function isLineRunning({ journal, connections }: Driver, { verb, time }: CauseStep): boolean {
  if (verb !== 'typeLine') return false
  const input = journal.inputs.findLast((input) => !isSpeed(input) && input.at <= time)
  return input !== undefined && 'connection' in input && !connections.isWaiting(input.connection)
}
