// The bot: plays a lesson right and wrong, and reports where it breaks the rules of `rules.ts`.

import type { LabChannel } from '#engine/lab/lab'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { Micros } from '#engine/sim/time'
import { planExamPlays } from '../exam/plays'
import type { Problem } from '../format/lesson'
import { parseLesson } from '../format/parse-lesson'
import { parseVariant } from '../format/parse-variant'
import { PlayError } from '../play/send'
import { originOf, specForStart } from '../play/start'
import { chooseSeeds } from './choose-seeds'
import { type BotEvent, type LearnerClock, type Play, type PlayContext, planPlays } from './plays'
import { coveringRounds, fullRound, withFirstSolutionsOnly } from './rounds'
import { checkMistakeMoves, type EarlierChoice } from './rules'

export interface BotCluster {
  readonly lab: LabChannel
  /** If set, the first solutions are played under Auto, and `pause` also precedes the first step. */
  readonly clock?: LearnerClock
  /** Stops the cluster, which makes its pending commands fail. */
  close(): void
}

export interface BotOptions {
  /** Starts a cluster that is paused once it has booted. The bot runs one at a time. */
  readonly startCluster: (spec: ClusterSpec) => BotCluster
  /** Each plays the variant with its number. Defaults to three seeds with different etcd leaders. */
  readonly seeds?: readonly number[]
  /** How long the cluster idles between steps. Defaults to 0. */
  readonly pause?: Micros
  /**
   * If true, no mistake is played for ten minutes, which takes most of a test's time. By default,
   * those of the first seed are.
   */
  readonly isQuick?: boolean
  /** If true, only the first `Solution` of each step is played: no mistakes and no idle minutes. */
  readonly playsOnlyFirstSolutions?: boolean
  readonly onEvent?: (event: BotEvent) => void
  /** Cancels the test, which then throws the signal's reason. */
  readonly signal?: AbortSignal
}

/**
 * Parses a lesson and plays it with each seed. Returns the parser's problems, or else those of the
 * first seed that has any, by line.
 */
export async function testLesson(text: string, options: BotOptions): Promise<readonly Problem[]> {
  const parsed = parseLesson(text)
  if (!parsed.ok) return parsed.problems
  const { lesson } = parsed
  if (lesson.warnings.length > 0) return lesson.warnings
  const untestable = lesson.steps.flatMap(({ mistakes }) => mistakes.flatMap(checkMistakeMoves))
  if (untestable.length > 0) return untestable

  const { pause = 0, onEvent = () => {} } = options
  const leaderOf = (spec: ClusterSpec) => withCluster(spec, options, readEtcdLeader)
  const planned =
    options.seeds?.map((seed) => fullRound(lesson, seed)) ??
    coveringRounds(lesson, await chooseSeeds(lesson, leaderOf))
  const rounds = options.playsOnlyFirstSolutions ? planned.map(withFirstSolutionsOnly) : planned
  const plan = lesson.exam ? planExamPlays : planPlays
  const total = rounds.flatMap((round) => plan(lesson, round)).length
  const earlierChoices = new Map<number, EarlierChoice>()
  let done = 0
  for (const round of rounds) {
    const { seed, variant } = round
    const variantText = lesson.variant ? `, variant ${variant}` : ''
    const label = ({ line, message }: Problem): Problem => ({
      line,
      message: `${message} (seed ${seed}${variantText})`,
    })
    const varied = parseVariant(lesson, variant)
    if (!varied.ok) return varied.problems.map(label)
    const openSteps = new Set<number>()
    const isQuick = options.isQuick === true || round !== rounds[0]
    const context: PlayContext = {
      lesson: varied.lesson,
      seed,
      pause,
      isQuick,
      onEvent,
      earlierChoices,
      openSteps,
    }
    const problems: Problem[] = []
    for (const play of plan(varied.lesson, round)) {
      if (play.needsOpenStep && !openSteps.has(play.step)) continue
      onEvent({ type: 'play', seed, title: play.title + variantText, done: done++, total })
      problems.push(...(await runPlay(play, context, options)))
    }
    if (problems.length === 0) continue
    return problems.map(label).toSorted((a, b) => a.line - b.line)
  }
  return []
}

async function runPlay(
  play: Play,
  context: PlayContext,
  options: BotOptions,
): Promise<readonly Problem[]> {
  const { start } = originOf(context.lesson, play.step)
  const spec = specForStart(start, context.seed)
  try {
    return await withCluster(spec, options, ({ lab, clock }) =>
      play.run(lab, { ...context, clock }),
    )
  } catch (error) {
    if (!(error instanceof PlayError)) throw error
    const line = context.lesson.steps[play.step]?.line ?? start.line
    return [{ line, message: `The bot couldn't play the ${play.title}: ${error.message}` }]
  }
}

async function readEtcdLeader({ lab }: BotCluster): Promise<string | undefined> {
  await lab.whenReady()
  return (await lab.state()).etcd.find(({ role }) => role === 'leader')?.machine
}

async function withCluster<T>(
  spec: ClusterSpec,
  { startCluster, signal }: BotOptions,
  use: (cluster: BotCluster) => Promise<T>,
): Promise<T> {
  signal?.throwIfAborted()
  const cluster = startCluster(spec)
  const close = (): void => cluster.close()
  signal?.addEventListener('abort', close)
  try {
    return await use(cluster)
  } catch (error) {
    signal?.throwIfAborted()
    throw error
  } finally {
    signal?.removeEventListener('abort', close)
    close()
  }
}
