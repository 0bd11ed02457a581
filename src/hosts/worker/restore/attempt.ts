// Replays a learner's attempt that another engine recorded. Unlike `restore`, it repairs nothing: the
// outcome comes from the learner's file, so it may only decide whether the replay has diverged.
import type { Cluster } from '#engine/cluster/cluster'
import { type Attempt, isSpeed, type RunInput, stepBegunBy } from '#engine/lab/runs/run'
import { minutes } from '#engine/sim/time'
import type { Player } from '../player'
import { AdaptedReplay } from './adapted-replay'
import { tokensOf } from './counterparts'
import { findDifference, findNewFailure } from './divergence'
import { textIn } from './translate'

/** How long the replay waits for a step's open goals, before the next step and at the end. */
const goalTimeout = minutes(1)

/**
 * `start` holds the inputs with which the cluster has just played the lesson's `Start`. Returns how
 * the replay diverged, or undefined if it didn't.
 */
export async function replayAttempt(
  player: Player,
  attempt: Attempt,
  start: readonly RunInput[],
): Promise<string | undefined> {
  const { cluster } = player
  const failedInStart = [...cluster.actions.failures.keys()]
  const lessonText = textIn([start, attempt.inputs.map(stepBegunBy)])
  const replay = new AdaptedReplay(player, namesFixedBy(lessonText, cluster))
  const isStepDone = () =>
    !cluster.stepStatuses || cluster.stepStatuses.at(-1)?.doneAt !== undefined
  const awaitGoals = () => isStepDone() || player.runFor(goalTimeout, isStepDone)

  // The first step begins now, however long the `Start` took on the other engine.
  const shift = cluster.sim.now + 1 - (attempt.inputs[0]?.at ?? 0)
  const inputs = attempt.inputs.flatMap((input) =>
    isSpeed(input) ? [] : { ...input, at: input.at + shift },
  )
  await replay.play(
    { inputs, time: attempt.time + shift, state: attempt.state },
    (next) => stepBegunBy(next) && awaitGoals(),
  )

  // The last wait takes the cluster past the recorded end, so only what differs at both times counts.
  const outcome = replay.translator.translate({ objects: attempt.objects, state: attempt.state })
  const failed = [...failedInStart, ...(outcome.state?.failed ?? [])]
  const [failure, difference] = [findNewFailure(cluster, failed), findDifference(cluster, outcome)]
  await awaitGoals()
  const lastingFailure = failure && findNewFailure(cluster, failed)
  if (lastingFailure) return lastingFailure
  const open = cluster.stepStatuses?.flatMap(({ step, doneAt }) => (doneAt ? [] : step)) ?? []
  const lost = open.find((step) => outcome.state?.stepsDone?.includes(step))
  if (lost !== undefined)
    return `Step ${lost + 1} was done in the recording, but stays open in the replay.`
  return open.length > 0 && difference ? findDifference(cluster, outcome) : undefined
}

/** What a lesson names, such as `worker-2` or that machine's address, means the same in any run. */
function namesFixedBy(lessonText: string, { sim }: Cluster): readonly string[] {
  const tokens = new Set(tokensOf(lessonText))
  const machines = sim.machines.filter(({ id, ip }) => tokens.has(ip) || lessonText.includes(id))
  return [...tokens, ...machines.flatMap(({ id, ip }) => [id, ip])]
}
