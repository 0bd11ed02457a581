// The `lab` program on the user's computer: the lab commands, for terminals and lessons' scripts.

import type { HiddenReason } from '../../client/connection'
import type { Results } from '../../explain/results/results'
import { describeCommand } from '../../explain/stories/command-clauses'
import type { LabCommand, TrafficResponse } from '../../lab/commands/commands'
import { parseDuration } from '../../lab/commands/duration'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import { formatDiagnosis } from '../../lab/diagnosis/text'
import { hiddenReasonTexts } from '../../lab/explanations/hidden-reasons'
import { formatReport } from '../../lab/explanations/result'
import type { ClusterSpec } from '../../lab/spec/spec'
import { respondingPod } from '../../lab/traffic/hop-text'
import type { PublicAddresses } from '../../node/network/public-addresses'
import type { Simulation } from '../../sim/simulation'
import { type Future, type Task, wait } from '../../sim/task'
import { type Micros, minutes, seconds } from '../../sim/time'
import type { CommandLog } from '../../terminal-tools/workstation/command-log'
import type { Process, Program } from '../../userland/shell/process'
import type { BuildCommand, BuildReport } from '../build-image'
import { commandStep } from '../input-steps'
import { checksModule } from '../lesson-checks/checks-module'
import type { LessonSteps } from '../lesson-checks/lesson-steps'
import type { TrafficDeps } from '../traffic/traffic'
import type { TrafficGenerator } from '../traffic/traffic-generator'
import type { UserActions } from '../user-actions/user-actions'
import { parseArguments } from './arguments'
import { formatGaps } from './gaps-text'
import { helpFor, overview, refusals, typeNamed, usageOf } from './help'

/** The part of a `Cluster` that the user's computer acts on. */
export interface LabHost {
  readonly sim: Simulation
  readonly spec: ClusterSpec
  readonly actions: UserActions
  readonly publicAddresses: PublicAddresses
  readonly trafficDeps: TrafficDeps
  readonly traffic: TrafficGenerator
  readonly lessonSteps: LessonSteps
  readonly commandLog: CommandLog
  readonly results: Results
  readonly isExamRunning: boolean
  perform(command: LabCommand): string | undefined
  request(from: string, url: string): Future<TrafficResponse> | string
  build(command: BuildCommand): Future<BuildReport>
  diagnose(): Diagnosis
  createSettleDetector(): { settled(): boolean }
}

const settleTimeout: Micros = minutes(10)
/** How long `lab eval` waits before it reads `lab.settled`, which needs five quiet seconds. */
const evalSettleTimeout: Micros = seconds(5)
const usageExitCode = 2

/**
 * Exits with 1 if the command failed, and with 2 if it is refused or its arguments are wrong.
 * `hiddenReason` returns undefined unless the page hides explanations.
 */
export function labProgram(host: LabHost, hiddenReason: () => HiddenReason | undefined): Program {
  return function* (process) {
    const [name = 'help', ...args] = process.args.slice(1)
    // Without `powerOn`, a student who typed `poweroff` couldn't continue.
    if (host.isExamRunning && typeNamed(name) !== 'powerOn') {
      return yield* refuse(process, 'not available during an exam, except "lab powerOn MACHINE"')
    }
    const reason = hiddenReason()
    if (reason && explains(name, args)) return yield* refuse(process, hiddenReasonTexts[reason])
    if (name === 'eval') return yield* evaluate(host, process, args.join(' '))
    if (isReport(name) && !args.includes('--help') && !args.includes('-h')) {
      if (args[0])
        return yield* refuse(process, `unexpected argument "${args[0]}"\nUsage: lab ${name}`)
      return yield* succeed(process, formatLabReport(host, name))
    }
    const isHelp = ['help', '--help', '-h'].includes(name)
    const subject = isHelp ? args[0] : name
    if (subject === undefined || subject === 'eval' || isReport(subject))
      return yield* succeed(process, overview())
    const type = typeNamed(subject)
    if (!type) return yield* refuse(process, `unknown command "${subject}"; "lab help" lists them`)
    if (refusals[type]) return yield* refuse(process, `${type}: ${refusals[type]}`)
    if (isHelp || args.includes('--help') || args.includes('-h')) {
      return yield* succeed(process, helpFor(type))
    }
    const parsed = parseArguments(type, args)
    if (!parsed.ok) return yield* refuse(process, `${parsed.error}\nUsage: ${usageOf(type)}`)
    host.actions.setup.noteTyped(parsed.command)
    const error = yield* run(host, process, parsed.command)
    if (error === undefined) return 0
    yield* process.reportError(error)
    return 1
  }
}

const isExplanation = (name: string) => name === 'diagnose' || name === 'result'

const isReport = (name: string) => isExplanation(name) || name === 'gaps'

function formatLabReport(host: LabHost, name: string): string {
  if (name === 'gaps') return formatGaps(host.sim.causes.gaps)
  const diagnosis = host.diagnose()
  return name === 'result'
    ? formatReport(host.results.report(diagnosis))
    : formatDiagnosis(diagnosis, host.sim.now)
}

/** Whether a command would print causes. CEL can call a function only by its literal name. */
function explains(name: string, args: readonly string[]): boolean {
  return isExplanation(name) || (name === 'eval' && /\bdiagnosis\b/.test(args.join(' ')))
}

function* succeed(process: Process, text: string): Task<number> {
  yield* process.print(text)
  return 0
}

function* refuse(process: Process, error: string): Task<number> {
  yield* process.reportError(error)
  return usageExitCode
}

/** Runs a command and prints its result. Returns an error message on failure. */
function* run(host: LabHost, process: Process, command: LabCommand): Task<string | undefined> {
  const { computer } = process
  switch (command.type) {
    case 'advance':
      return void (yield* wait(computer.sleep(parseDuration(command.by) ?? 0)))
    case 'advanceTo':
      return void (yield* wait(computer.sleep(Math.max(0, command.time - host.sim.now))))
    case 'settle': {
      const limit = parseDuration(command.within ?? '') ?? settleTimeout
      const isSettled = yield* settle(host, process, limit)
      return isSettled ? undefined : `not settled within ${limit / seconds(1)} s`
    }
    case 'request': {
      const pending = host.request(command.from, command.url)
      return typeof pending === 'string' ? pending : yield* report(process, yield* wait(pending))
    }
    case 'buildImage': {
      const { fault, notes = [] } = yield* wait(host.build(command))
      for (const { line, text } of notes)
        yield* process.print(`Dockerfile, line ${line}: ${text}\n`)
      if (!fault) yield* process.print(`You built the image ${command.image}.\n`)
      return fault && `Dockerfile, line ${fault.line}: ${fault.text}`
    }
    default: {
      const error = host.perform(command)
      if (error === undefined)
        yield* process.print(`You ${describeCommand(commandStep(command))}.\n`)
      return error
    }
  }
}

/** Waits until the cluster has settled. Returns false if it hasn't within `limit`. */
function* settle(host: LabHost, { computer }: Process, limit: Micros): Task<boolean> {
  const detector = host.createSettleDetector()
  const deadline = host.sim.now + limit
  while (!detector.settled()) {
    if (host.sim.now >= deadline) return false
    yield* wait(computer.sleep(seconds(1)))
  }
  return true
}

/** Prints a response. Like `curl --fail`, returns an error if its status is 400 or more. */
function* report(process: Process, response: TrafficResponse): Task<string | undefined> {
  const { status, body, error = 'no response', latencyMicros } = response
  if (status === 0) return error
  const pod = respondingPod(response)
  const head = `HTTP ${status}${pod ? ` from ${pod}` : ''} in ${Math.ceil(latencyMicros / 1000)} ms`
  yield* process.print(`${head}\n${body}${body === '' || body.endsWith('\n') ? '' : '\n'}`)
  return status < 400 ? undefined : `the response has the status ${status}`
}

function* evaluate(host: LabHost, process: Process, source: string): Task<number> {
  if (source === '') return yield* refuse(process, 'a check is required\nUsage: lab eval CHECK')
  const isSettled = source.includes('settled') && (yield* settle(host, process, evalSettleTimeout))
  yield* wait(process.computer.load(checksModule))
  const printed = host.lessonSteps.evaluate(source, isSettled)
  if (typeof printed === 'string') return yield* succeed(process, `${printed}\n`)
  yield* process.reportError(printed.error)
  return 1
}
