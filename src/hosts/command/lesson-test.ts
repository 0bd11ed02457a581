import { parseDuration } from '#engine/lab/commands/duration'
import { type Micros, minutes } from '#engine/sim/time'
import type { BotEvent } from '#teaching/lessons/bot/plays'
import { type BotOptions, testLesson } from '#teaching/lessons/bot/test-lesson'
import { plainText } from '#teaching/lessons/format/plain-text'
import { startBotCluster } from './bot-cluster'
import { type FlagValues, parseArguments, parseIntegerFlag, UsageError } from './command-line'
import { readDescriptions } from './descriptions'
import { playAsLearner } from './learner-plays'
import { formatProblem, printable, readLessonFile, showProgress } from './lesson-files'
import { listFiles } from './path-arguments'

const lessonFiles = { name: /^(?!readme\.).*\.md$/i, description: 'lessons (.md)' }
const seedsMax = 100
const pauseMax = minutes(60)

const testFlags = {
  seeds: { type: 'string' },
  seed: { type: 'string' },
  pause: { type: 'string', default: '0s' },
  learner: { type: 'boolean' },
  quick: { type: 'boolean' },
  verbose: { type: 'boolean' },
} as const

/** Returns `--seeds` consecutive seeds from `--seed` on. Undefined without either flag. */
function parseSeeds({ seed, seeds }: FlagValues): readonly number[] | undefined {
  if (seed === undefined && seeds === undefined) return undefined
  const first = parseIntegerFlag('seed', String(seed ?? 1), 0, 2 ** 32)
  const length = parseIntegerFlag('seeds', String(seeds ?? 1), 1, seedsMax)
  return Array.from({ length }, (_, index) => first + index)
}

function parsePause(text: string): Micros {
  const pause = parseDuration(text)
  if (pause !== undefined && pause <= pauseMax) return pause
  throw new UsageError(`--pause must be a duration of at most 1h, such as 3m, not "${text}"`)
}

/** Returns the lines that `--verbose` prints for an event. */
function describeEvent(event: BotEvent): readonly string[] {
  if (event.type === 'play') return [`== seed ${event.seed}: ${event.title}`]
  if (event.type === 'stepDone') {
    const right = event.rightChoices.map(({ sentence }) => `; right: ${plainText(sentence)}`)
    return [`-- "${event.step.title}" is done after ${event.durationSeconds} s${right.join('')}`]
  }
  const { text, stdout, stderr, exitCode, wasInterrupted } = event.command
  const status = wasInterrupted ? '(interrupted)' : `(exit code ${exitCode})`
  return [`$ ${text}`, stdout, stderr, exitCode === 0 && !wasInterrupted ? '' : status]
    .filter((part) => part !== '')
    .flatMap((part) => part.trimEnd().split('\n'))
}

function reportEvent(file: string, event: BotEvent, isVerbose: boolean): void {
  if (isVerbose) console.log(describeEvent(event).map(printable).join('\n'))
  else if (event.type === 'play') {
    showProgress(`[${event.done + 1}/${event.total}] ${file}, seed ${event.seed}: ${event.title}`)
  }
}

/** Runs `kubarium lesson test`: the bot plays each file. Exits with 1 if any has a problem. */
export async function testLessonFiles(args: readonly string[], cwd: string): Promise<void> {
  const { values, positionals } = parseArguments(args, testFlags)
  if (positionals.length === 0) throw new UsageError('lesson test takes at least one file')
  if (values.learner && values.quick)
    throw new UsageError('--learner plays no mistakes, so leave out --quick')
  const seeds = parseSeeds(values)
  const pause = parsePause(String(values.pause))
  const files = listFiles(positionals, cwd, lessonFiles)
  const lessons = files.map((file) => ({ file, text: readLessonFile(file, cwd) }))
  readDescriptions()
  for (const { file, text } of lessons) {
    const started = performance.now()
    const playedSeeds = new Set<number>()
    const options: BotOptions = {
      startCluster: startBotCluster,
      seeds,
      pause,
      isQuick: values.quick === true,
      onEvent(event) {
        if (event.type === 'play') playedSeeds.add(event.seed)
        reportEvent(file, event, values.verbose === true)
      },
    }
    const problems = await (values.learner ? playAsLearner : testLesson)(text, options)
    showProgress('')
    for (const problem of problems) console.log(formatProblem(file, problem))
    if (problems.length > 0) process.exitCode = 1
    else {
      const elapsedSeconds = ((performance.now() - started) / 1000).toFixed(1)
      const played = `${playedSeeds.size === 1 ? 'seed' : 'seeds'} ${[...playedSeeds].join(', ')}`
      console.log(printable(`${file}: ok (${played}; ${elapsedSeconds} s)`))
    }
  }
}
