import path from 'node:path'
import { formatBuild } from '#engine/lab/runs/build'
import type { RunHistory } from '#engine/lab/runs/run'
import { parseRun, type RunFile } from '#engine/lab/runs/run-file'
import { Engine } from '../worker/engine'
import { UsageError } from './command-line'
import { readDescriptions } from './descriptions'
import { readTextFile } from './text-file'
import { thisBuild } from './this-build'

/**
 * Reads and validates a run file. If `engine` is set and the run is from another engine version,
 * inputs that this version can't replay are tolerated (see `parseRun`).
 */
export function readRun(file: string, engine?: string): RunFile {
  let content: string
  try {
    content = readTextFile(file).text
  } catch (error) {
    throw new UsageError(`cannot read "${file}": ${(error as Error).message}`)
  }
  const parsed = parseRun(content, engine)
  if (!parsed.ok)
    throw new UsageError(`"${file}" is not a run that can be replayed: ${parsed.error}`)
  return parsed.run
}

/**
 * Runs `kubarium replay`: replays a saved run at full speed. Exits with 1 if the run is from this
 * engine version and its trace hash differs, or if it is from another version and can't be fully
 * restored.
 */
export async function replay(args: readonly string[], cwd: string): Promise<void> {
  const [file, ...extraArgs] = args
  if (file === undefined || extraArgs.length > 0) throw new UsageError('replay takes one file')
  const { engine: engineVersion } = thisBuild()
  const run = readRun(path.resolve(cwd, file), engineVersion)
  const { inputs, objects, state } = run
  const restore = run.engine === engineVersion ? undefined : { objects, state, mentions: '' }
  const past: RunHistory = { inputs, time: run.time, restore }
  readDescriptions()
  const started = performance.now()
  const engine = new Engine({
    spec: run.spec,
    speed: 0,
    past,
    catchesProgramErrors: true,
    onFailure: (message) => {
      console.error(`The simulation stopped: ${message}`)
      process.exit(1)
    },
  })
  await engine.booted
  const { traceHash, time } = await engine.run()
  const report = await engine.restoreReport()
  engine.close()
  const elapsedSeconds = ((performance.now() - started) / 1000).toFixed(1)
  console.log(
    `${inputs.length} inputs, ${time / 1e6} s of virtual time, replayed in ${elapsedSeconds} s`,
  )
  const isSame = traceHash === run.traceHash
  const cause = report
    ? `another version recorded this run, ${formatBuild(run)}`
    : 'the file was changed, or this is a bug'
  console.log(
    isSame
      ? `trace ${traceHash}, as recorded`
      : `trace ${traceHash}, but the file records ${run.traceHash}: ${cause}`,
  )
  const problems = isSame ? [] : (report?.problems ?? [])
  for (const { what, why, mayBeOld } of problems) {
    const kind = mayBeOld ? 'failed, perhaps in the original too' : 'not restored'
    // Strip control characters, because this text comes from the run file.
    console.log(`${kind}: ${what}: ${why}`.replace(/\p{Cc}+/gu, ' '))
  }
  const isLossless = report !== undefined && problems.every(({ mayBeOld }) => mayBeOld)
  if (!isSame && !isLossless) process.exitCode = 1
}
