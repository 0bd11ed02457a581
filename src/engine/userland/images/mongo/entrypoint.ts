import type { Task } from '../../../sim/task'
import type { Process } from '../../shell/process'
import { dropPrivileges } from '../servers/drop-privileges'
import { replaceProcess } from '../servers/execute'
import { readEnvOrFile, validateEnvFiles } from '../servers/secret'
import { runUnknownProgram } from '../stand-ins/guess'

const user = { name: 'mongodb', uid: 999, gid: 999 }
const rootVariables = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD']
const incompleteRootError = `
error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'
       both must be specified for a user to be created

`

/** `numactl OPTION… COMMAND…`. A simulated machine has one NUMA node, so no policy has an effect. */
export function* numactl(process: Process): Task<number> {
  const { args } = process
  const start = args.findIndex(
    (arg, i) => i > 0 && !arg.startsWith('-') && !/^(all|[\d,-]+)$/.test(arg),
  )
  return yield* start < 0 ? runUnknownProgram(process) : replaceProcess(process, args.slice(start))
}

/** The mongo image's `docker-entrypoint.sh`: becomes `mongodb`, and checks the root credentials. */
export function* mongoEntrypoint(process: Process): Task<number> {
  const [script = '', ...args] = process.args
  const command = args.length === 0 || args[0]?.startsWith('-') ? ['mongod', ...args] : args
  if (command[0] !== 'mongod') return yield* replaceProcess(process, command)
  if (process.files.user.uid === 0)
    return yield* dropPrivileges(process, [script, ...command], { user, directory: '/data/db' })
  const setCount = rootVariables.filter((name) => readEnvOrFile(process, name) !== '').length
  const error =
    validateEnvFiles(process, rootVariables) ?? (setCount === 1 ? incompleteRootError : undefined)
  const auth = setCount === 2 && !command.includes('--auth') ? ['--auth'] : []
  if (error === undefined) return yield* replaceProcess(process, [...command, ...auth])
  yield* process.errors.write(error)
  return 1
}
