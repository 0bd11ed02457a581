// The image of a container in the copy of a real cluster, whose real program can't run here.
import { wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { newProgram } from '../files/node'
import type { Program } from '../shell/process'
import { imageTree, once } from './bases/base'
import { debian } from './bases/debian'
import { guessedImage } from './guess'
import type { Image } from './image'
import { Server } from './servers/server'
import { startCalls } from './stand-ins/calls'
import { guessedPorts, guessedService } from './stand-ins/guessed-service'

export interface StandInBehavior {
  /** Ports to listen on, in addition to those that the container declares or probes. */
  readonly ports: readonly number[]
  /** Whether the program keeps running even in a container that is expected to exit. */
  readonly isServer: boolean
  /** The code with which the program exits at once. Undefined if it works. */
  readonly exitCode: number | undefined
}

/** The program is in the root directory, where no volume mount hides it. */
const programFile = 'stand-in'
const files = once(() => imageTree({ [programFile]: newProgram('guess') }, debian().files()))
const taskTime = seconds(2)
const memoryBytes = 2 ** 20
const notice = "kubarium: this container is a copy, so its real program doesn't run."

function standInProgram({ ports, isServer, exitCode }: StandInBehavior): Program {
  return function* (process) {
    const { computer } = process
    if (exitCode !== undefined) {
      yield* process.print(`${notice} It exits with ${exitCode}, as in the real cluster.\n`)
      return exitCode
    }
    if (computer.declared?.isTask && !isServer) {
      yield* process.print(`${notice} Guessing that it succeeds.\n`)
      yield* wait(computer.sleep(taskTime))
      return 0
    }
    // The ports open at once, so that no probe fails that doesn't in the real cluster.
    computer.chargeMemory(memoryBytes, process.pid)
    const server = new Server(process)
    for (const port of new Set([...guessedPorts(computer, []), ...ports])) {
      server.listenWithCalls(port, { ...guessedService(computer, port), isPreemptible: true })
    }
    startCalls(computer)
    yield* process.print(`${notice} A generic server stands in for it.\n`)
    server.exitOnSignal(['TERM', 'INT'], 0, 50)
    return yield* server.run()
  }
}

/** Creates an image whose program ignores the container's command and arguments. */
export function standInImage(repository: string, behavior: StandInBehavior): Image {
  const programs = { guess: standInProgram(behavior) }
  return {
    ...guessedImage(repository, 0),
    files,
    entrypoint: [`/${programFile}`],
    programs,
    isStandIn: true,
  }
}
