import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { Process } from '../../shell/process'
import { textResponse } from './http'
import { Server, simulateStartup } from './server'
import { slashTime } from './times'

const taskSeconds = 5
/**
 * The ports that a guessed server tries if neither the pod nor `PORT` names one. Ports that are in
 * use are skipped.
 */
const commonPorts = [80, 3000, 4000, 5000, 8000, 8080, 9000]

/** The key of the user-described program in an image's `programs`. */
export const describedProgramName = 'told'

/**
 * Stands in for an unknown program, unless the user has described it. Runs as a generic server on
 * the pod's declared ports, or as a short batch job that succeeds. Its output states that it is
 * simulated.
 */
export function* guess(process: Process): Task<number> {
  const { computer } = process
  const described = computer.program(describedProgramName)
  if (described) return yield* described(process)
  computer.noteGuess?.()
  const { image = 'a program', ports = [], isTask = false } = computer.declared ?? {}
  yield* simulateStartup(process, 4, 200)
  if (isTask && ports.length === 0) {
    yield* process.print(`simulated as work of ${taskSeconds} s for ${image}\n`)
    yield* wait(computer.sleep(seconds(taskSeconds)))
    return 0
  }
  const server = new Server(process)
  const envPort = Number(process.variables.get('PORT')) || 0
  for (const port of ports.length > 0 ? ports : envPort > 0 ? [envPort] : commonPorts) {
    const isBound = server.listen(port, {
      name: process.args[0] ?? 'server',
      http: ({ method, path }, from) => {
        const body = `${image}\n${computer.hostname}, port ${port}\nsimulated as a generic server\n`
        const time = slashTime(computer.now())
        server.print(`${time} ${from} "${method} ${path}" 200 ${body.length}\n`)
        return textResponse(body)
      },
      onMessage: () => '',
    })
    if (isBound || ports.length === 0) continue
    yield* process.errors.write(`listen tcp :${port}: bind: address already in use\n`)
    server.close()
    return 1
  }
  yield* process.print(`simulated as a generic server for ${image}\n`)
  server.exitOnSignal(['TERM', 'INT'], 0, 50)
  return yield* server.run()
}
