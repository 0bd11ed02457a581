import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { makePath } from '../../files/make-path'
import { absolute } from '../../files/walk'
import { reportGap } from '../../shell/options'
import type { Process } from '../../shell/process'
import { packageVersion } from '../packages/contents'
import { addExecutable, ownPath, recordLibrary } from '../packages/install'
import { guess } from '../stand-ins/guess'
import { refuseTyped } from '../stand-ins/typed-command'
import { serveScript } from './script-server'

/** The default port of each Python web server. */
const serverPorts: { readonly [program: string]: number } = {
  fastapi: 8000,
  flask: 5000,
  gunicorn: 8000,
  hypercorn: 8000,
  uvicorn: 8000,
  'waitress-serve': 8080,
}
/** Matches the flags and the variables that may move a server from its default port. */
const portSetting = /^(-c|--config|--env-file|(FLASK_RUN_|UVICORN_)?PORT$|GUNICORN_CMD_ARGS)/
const flagWithValue =
  /^(-[cfirtw]|--(prefix|target|requirement|(?!no-)[\w-]+-(url|dir|host|links)))$/

/** `pip`: pretends to install packages, and adds the executables that they are named after. */
export function* pip(process: Process, args = process.args.slice(1)): Task<number> {
  const { computer, files, variables } = process
  const [verb, ...rest] = args.flatMap((arg) => arg.split(/(?<=^--[\w-]+)=/))
  if (verb === undefined || /^(-V|--version)$/.test(verb)) {
    yield* process.print('pip 25.3 from /usr/local/lib/python3/site-packages/pip (python 3)\n')
    return 0
  }
  const requirements: string[] = []
  for (const [at, arg] of rest.entries()) {
    if (/^(-r|--requirement)$/.test(rest[at - 1] ?? '')) {
      const read = files.read(arg)
      if (!read.ok) {
        const reason = `[Errno 2] No such file or directory: '${arg}'`
        yield* process.errors.write(`ERROR: Could not open requirements file: ${reason}\n`)
        return 1
      }
      requirements.push(...(textOf(read.value).match(/^(?!--)[^#\s].*/gm) ?? []))
    } else if (arg[0] !== '-' && !flagWithValue.test(rest[at - 1] ?? '')) requirements.push(arg)
  }
  const names = requirements.filter((text) => /^\w[^/\0]*(#|$)/.test(text)).map(packageNameOf)
  // A build can't tell what a directory, a wheel or a further list installs, and skips the step.
  const isRead = names.length === requirements.length && !rest.includes('--target')
  if (!computer.declared && (verb === 'install' ? !isRead : verb === 'wheel')) yield* guess(process)
  if (verb !== 'install') {
    if (process.isTyped) return yield* refuseTyped(process)
    yield* reportGap(process, ignoredGap('program', `pip ${verb}`))
    return 0
  }
  yield* wait(computer.sleep(seconds(2)))
  const prefix = prefixOf(process, rest)
  const version = variables.get('PYTHON_VERSION')?.split('.', 2).join('.')
  makePath(files, `${prefix}/lib/python${version}/site-packages`)
  for (const name of names.flatMap((name) => recordLibrary(process, name)))
    addExecutable(process, `${prefix}/bin/${name}`, name in pythonPrograms ? name : 'guess')
  const installed = names.map((name) => `${name}-${packageVersion(name)}`).join(' ')
  if (names.length > 0) yield* process.print(`Successfully installed ${installed}\n`)
  return 0
}

/** Returns the directory whose `bin` and `lib` get the packages. */
function prefixOf(process: Process, args: readonly string[]): string {
  const { files, variables } = process
  const given = args.find((_, at) => args[at - 1] === '--prefix')
  if (given) return absolute(files.cwd, given)
  const own = ownPath(process).replace(/\/bin\/[^/]*$/, '')
  const isUser = args.includes('--user') || (own === '/usr/local' && files.user.uid !== 0)
  return isUser ? `${variables.get('HOME')}/.local` : own
}

/** `python -m venv`: creates an environment, into which its own pip installs. */
export function createVenv(process: Process, args: readonly string[]): number {
  const bin = `${absolute(process.files.cwd, args.find((arg) => arg[0] !== '-') ?? '')}/bin`
  for (const name of ['python', 'python3', 'pip', 'pip3'])
    addExecutable(process, `${bin}/${name}`, name.replace('3', ''))
  return process.files.write(`${bin}/activate`, `export PATH="${bin}:$PATH"\n`).ok ? 0 : 1
}

/**
 * Returns the normalized package name of a requirement: `uvicorn` for `uvicorn[standard]>=0.30`.
 */
function packageNameOf(requirement: string): string {
  return (/^[\w.-]+/.exec(requirement)?.[0] ?? requirement).toLowerCase().replaceAll('_', '-')
}

/**
 * A Python web server, such as `gunicorn -b 0.0.0.0:5000 app:app`. Its routes come from the
 * source of the application's module.
 */
function* pythonServer(process: Process): Task<number> {
  const name = process.args[0]?.split('/').at(-1) ?? ''
  const args = process.args.slice(1)
  const { files, variables } = process
  const portFlag = /(?:^|\s)(?:-b|--bind|--listen|--port|-p)[\s=]*(?:\S*:)?(\d+)(?=\s|$)/
  const isConfigured =
    [...args, ...variables.keys()].some((word) => portSetting.test(word)) ||
    ['.env', '.flaskenv', 'gunicorn.conf.py'].some((path) => files.exists(path))
  const port = Number(portFlag.exec(args.join(' '))?.[1] ?? (isConfigured ? 0 : serverPorts[name]))
  if (!port || (name === 'flask' && !args.includes('run'))) return yield* serveScript(process, '')
  const target = args.find((arg) => /^[A-Za-z_][\w.]*:\w+(\(\))?$/.test(arg))
  const moduleArg = target ?? args.findLast((arg) => /^[A-Za-z_][\w./]*$/.test(arg)) ?? ''
  const module = moduleArg.replace(/(\.py)?(:.*)?$/, '').replaceAll('.', '/')
  const app = (variables.get('FLASK_APP') ?? '').replace(/(\.py)?(:\w+)?$/, '')
  const paths = [module, app, 'app', 'main', 'wsgi'].map((item) => `${item}.py`)
  const found = paths.map((path) => files.read(path)).find((read) => read.ok)
  const code = found?.ok ? textOf(found.value) : ''
  return yield* serveScript(process, code, port)
}

export const pythonPrograms = Object.fromEntries(
  Object.keys(serverPorts).map((name) => [name, pythonServer]),
)
