import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { errorText } from '../../files/errno'
import type { Process } from '../../shell/process'
import { simulateStartup } from '../servers/server'
import { fraction, plainTime } from '../servers/times'

const logPath = '/log/app.log'
const logBytesMax = 5 << 20
const events = ['logged in', 'logged out', ...[1, 2, 3].map((page) => `is viewing page${page}`)]
const lockWarning = 'USER5 Failed to Login as the account is locked due to MANY FAILED ATTEMPTS.'

/** Logs a random event each second, to the destinations in `LOG_HANDLERS`. */
export function* eventSimulator(process: Process): Task<number> {
  const { computer, variables, files, errors } = process
  const handlers = (variables.get('LOG_HANDLERS') || 'file,console').split(',')
  const buyer = variables.get('OVERRIDE_USER') || 'USER7'
  yield* simulateStartup(process, 8, 100)
  let file = files.open(logPath, 'append')
  if (!file.ok) {
    yield* errors.write(`OSError: ${errorText(file.error)}: '${logPath}'\n`)
    return 1
  }
  let logBytes = 0
  function* log(level: string, message: string): Task<void> {
    const time = `${plainTime(computer.now())},${fraction(computer.now(), 3)}`
    const line = bytesOf(`[${time}] ${level} in event-simulator: ${message}\n`)
    if (handlers.includes('console')) yield* errors.write(line)
    if (!handlers.includes('file') || !file.ok) return
    file.value.write(line)
    logBytes += line.length
    if (logBytes < logBytesMax) return
    files.rename(logPath, `${logPath}.1`)
    file = files.open(logPath, 'append')
    logBytes = 0
  }
  for (let count = 1; ; count++) {
    yield* log('INFO', `USER${1 + computer.random(4)} ${events[computer.random(events.length)]}`)
    yield* wait(computer.sleep(seconds(1)))
    if (variables.get('PRINT_SPECIAL_MESSAGE') === 'FALSE') continue
    if (count % 5 === 0) yield* log('WARNING', lockWarning)
    if (count % 8 === 0) yield* log('WARNING', `${buyer} Order failed as the item is OUT OF STOCK.`)
  }
}
