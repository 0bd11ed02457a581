// The layout that Bitnami's images share. They run as UID 1001, keep programs under `/opt/bitnami`
// and data under `/bitnami`, and start through `entrypoint.sh`, `setup.sh` and `run.sh`.
import { ignoredOptions } from '../../../api/machinery/not-simulated'
import type { Task } from '../../../sim/task'
import type { FileList } from '../../files/build'
import { newDirectory, newProgram } from '../../files/node'
import { defaultPath } from '../../shell/execute'
import type { Program } from '../../shell/process'
import { programsIn } from '../bases/base'
import { debian } from '../bases/debian'
import type { ImageContents } from '../define'
import { readConfigFiles } from '../servers/config-files'
import { changeOwnerRecursively } from '../servers/data-files'
import { replaceProcess } from '../servers/execute'
import { libraries } from './libraries'
import { BitnamiSetup } from './setup'

const daemonUser = { uid: 1001, gid: 0 }

export interface BitnamiApplication {
  /** The name in paths and in the log, such as `postgresql`. */
  readonly name: string
  readonly title: string
  /** The prefixes of the environment variables that configure the application. */
  readonly prefixes: readonly string[]
  readonly ports: readonly number[]
  readonly programs: { readonly [name: string]: Program }
  readonly files?: FileList
  /** The directories from which the real image takes configuration files, and this one doesn't. */
  readonly unreadDirectories?: readonly string[]
  /** Whether a container that starts as root switches to another user, as a database must. */
  readonly leavesRoot?: boolean
  readonly variables?: { readonly [name: string]: string }
  /**
   * Prepares the files, and returns the server's command, or undefined after logging a failure.
   * Without a setup, the command is `name`.
   */
  setUp?(setup: BitnamiSetup): Task<readonly string[] | undefined>
}

/** Creates a directory in which the root group, and so every container user, can write. */
export const groupDirectory = () => newDirectory({ mode: 0o775 })

export function bitnamiContents(application: BitnamiApplication): ImageContents {
  const { name, ports, programs, files, variables } = application
  const home = `opt/bitnami/${name}`
  const scripts = `opt/bitnami/scripts/${name}`
  const writable = [`bitnami/${name}`, `${home}/conf`, `${home}/logs`, `${home}/tmp`]
  return {
    on: debian('bookworm'),
    entrypoint: [`/${scripts}/entrypoint.sh`],
    cmd: [`/${scripts}/run.sh`],
    user: '1001',
    ports,
    variables: {
      PATH: `/${home}/bin:/opt/bitnami/common/bin:${defaultPath}`,
      BITNAMI_APP_NAME: name,
      ...variables,
    },
    files: {
      ...Object.fromEntries(writable.map((path) => [path, groupDirectory()])),
      ...libraries,
      ...programsIn(scripts, 'entrypoint.sh run.sh'),
      'entrypoint.sh': newProgram('entrypoint.sh'),
      'run.sh': newProgram('run.sh'),
      ...programsIn(`${home}/bin`, Object.keys(programs).join(' ')),
      ...files,
    },
    programs: {
      ...programs,
      'entrypoint.sh': (process) => replaceProcess(process, process.args.slice(1)),
      'run.sh': runScript(application),
    },
  }
}

/** Creates `run.sh`. It includes the setup, which the real `entrypoint.sh` runs before it. */
function runScript(application: BitnamiApplication): Program {
  const { name, title, prefixes, variables = {}, unreadDirectories = [] } = application
  return function* (process) {
    if (application.leavesRoot && process.files.user.uid === 0) {
      changeOwnerRecursively(process.files, '/bitnami', daemonUser)
      return yield* replaceProcess(process, process.args, daemonUser)
    }
    const setup = new BitnamiSetup(process, name, prefixes)
    yield* setup.log('INFO', `Welcome to the Bitnami ${name} container`)
    yield* setup.log('INFO', `** Starting ${title} setup **`)
    const command = application.setUp ? yield* application.setUp(setup) : [name]
    if (!command) return 1
    const ignored = setup.unreadVariables().filter((variable) => !(variable in variables))
    const unread = readConfigFiles(process.files, unreadDirectories).map(({ path }) => path)
    const gaps = [
      ignoredOptions(ignored, 'variable', 'field'),
      ignoredOptions(unread, 'file', 'operand'),
    ]
    for (const gap of gaps) if (gap) yield* setup.log('WARN', process.computer.recordGap(gap))
    yield* setup.log('INFO', `** ${title} setup finished! **`)
    yield* setup.log('INFO', `** Starting ${title} **`)
    return yield* replaceProcess(process, [...command, ...process.args.slice(1)])
  }
}
