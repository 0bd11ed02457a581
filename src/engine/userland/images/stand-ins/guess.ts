import { wordsIn } from '../../../lab/calls/products'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { guessedGap } from '../../../std/gap'
import type { Process } from '../../shell/process'
import { bindsLoopback } from '../servers/bind-options'
import { Server, simulateStartup, simulateWork } from '../servers/server'
import { slashTime } from '../servers/times'
import { startCalls, startDelay } from './calls'
import {
  describedProgramName,
  guessedPorts,
  guessedResponse,
  placeholderReply,
} from './guessed-service'
import { refuseTyped } from './typed-command'

const taskSeconds = 5
const startMillis = 200
/**
 * The ports that a guessed server tries if neither the pod nor `PORT` names one. Ports that are in
 * use are skipped.
 */
const commonPorts = [80, 3000, 4000, 5000, 8000, 8080, 9000]

const heavyStartCpuMillis = 2_000
const heavyNames: ReadonlySet<string> = new Set(wordsIn('slowStart'))

/** Guesses from the command, the image's name and the variables whether a program starts slowly. */
function isJavaOrDatabase({ args: [command = ''], variables }: Process, image: string): boolean {
  const words = [command, image].flatMap((path) =>
    path.slice(path.lastIndexOf('/') + 1).split(/[-_:.]/),
  )
  if (words.includes('exporter') || words.includes('operator')) return false
  return (
    words.some((word) => heavyNames.has(word)) ||
    variables.has('JAVA_OPTS') ||
    variables.has('JAVA_TOOL_OPTIONS')
  )
}

/**
 * Stands in for an unknown program, unless the user has described it. Runs as a generic server on
 * the pod's declared ports, or as a short batch job that succeeds. Its output states that it is
 * simulated. The arguments and variables of `command` give its bind address, unless its source does.
 */
export function* guess(process: Process, command = process, isLoopbackOnly = false): Task<number> {
  if (process.isTyped) return yield* refuseTyped(process)
  const { computer } = process
  const described = computer.program(describedProgramName)
  if (described) return yield* described(process)
  const { image = 'a program', ports = [], isTask = false } = computer.declared ?? {}
  const isWork = computer.declared?.isBatch || (isTask && ports.length === 0)
  const role = isWork ? `work of ${taskSeconds} s` : 'a generic server'
  const gap = {
    ...guessedGap('program', command.args[0] ?? image, `simulated as ${role} for ${image}\n`),
    skippedWork: isWork ? 'its program' : undefined,
  }
  if (computer.recordGuessedProgram) computer.recordGuessedProgram(gap)
  else computer.recordGap(gap)
  const delay = startDelay(computer)
  const listensAt = computer.now() + (delay ?? 0)
  yield* simulateStartup(process, 4, delay === 0 ? 0 : startMillis)
  if (isJavaOrDatabase(process, image)) yield* simulateWork(process, 0, heavyStartCpuMillis)
  if (isWork) {
    yield* process.print(gap.notice)
    startCalls(computer)
    yield* wait(computer.sleep(seconds(taskSeconds)))
    return 0
  }
  const server = new Server(process)
  if (delay && listensAt > computer.now()) {
    server.exitOnSignal(['TERM', 'INT'], 0, 50)
    yield* wait(computer.sleep(listensAt - computer.now()))
  }
  const envPort = Number(process.variables.get('PORT')) || 0
  const named = guessedPorts(computer, process.args)
  const candidates = named.length > 0 ? named : envPort > 0 ? [envPort] : commonPorts
  for (const port of new Set([...candidates, ...(computer.declared?.servicePorts ?? [])])) {
    server.listenWithCalls(port, {
      name: process.args[0] ?? 'server',
      // Only the first declared port is certain enough to conflict with another container's.
      isPreemptible: port !== ports[0],
      isLoopbackOnly: isLoopbackOnly || bindsLoopback(command, port),
      http: (request, from) => {
        const { method, path } = request
        const response = guessedResponse(computer, port, request)
        const time = slashTime(computer.now())
        server.print(
          `${time} ${from} "${method} ${path}" ${response.status} ${response.body.length}\n`,
        )
        return response
      },
      onMessage: () => placeholderReply(computer),
    })
  }
  if (ports.length > 0 && !server.isListening) {
    yield* process.errors.write(`listen tcp :${ports[0]}: bind: address already in use\n`)
    return 1
  }
  yield* process.print(gap.notice)
  server.exitOnSignal(['TERM', 'INT'], 0, 50)
  return yield* server.run()
}

/** Stands in for a program: as `guess` in a container's init process, and otherwise as a command. */
export function runUnknownProgram(process: Process): Task<number> {
  return (process.computer.fallback?.unknownProgram ?? guess)(process)
}
