import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { newProgram } from '../../files/node'
import { reportGap } from '../../shell/options'
import type { Process } from '../../shell/process'
import { libraryGap, packageVersion } from '../packages/contents'
import { installPrograms } from '../packages/install'
import { serveScript } from './script-server'

const binDirectory = '/usr/local/bin'
/** The default port of each Python web server. */
const serverPorts: { readonly [program: string]: number } = {
  fastapi: 8000,
  flask: 5000,
  gunicorn: 8000,
  hypercorn: 8000,
  uvicorn: 8000,
  'waitress-serve': 8080,
}
/**
 * The executable that each Python package installs, for packages whose executable has a different
 * name or is not simulated.
 */
const packageExecutables: { readonly [name: string]: string } = {
  alembic: 'alembic',
  black: 'black',
  celery: 'celery',
  daphne: 'daphne',
  mypy: 'mypy',
  django: 'django-admin',
  'fastapi-cli': 'fastapi',
  jupyter: 'jupyter',
  mlflow: 'mlflow',
  pipenv: 'pipenv',
  poetry: 'poetry',
  pytest: 'pytest',
  ruff: 'ruff',
  uv: 'uv',
  streamlit: 'streamlit',
  supervisor: 'supervisord',
  waitress: 'waitress-serve',
}

/** `pip`: pretends to install packages, and adds their executables to `/usr/local/bin`. */
export function* pip(process: Process): Task<number> {
  const [verb, ...rest] = process.args.slice(1)
  if (verb === undefined || /^(-V|--version)$/.test(verb)) {
    yield* process.print('pip 25.3 from /usr/local/lib/python3/site-packages/pip (python 3)\n')
    return 0
  }
  if (verb !== 'install') {
    yield* reportGap(process, ignoredGap('program', `pip ${verb}`))
    return 0
  }
  const names: string[] = []
  for (let i = 0; i < rest.length; i++) {
    const arg = rest[i] as string
    if (/^(-r|--requirement)$/.test(arg)) {
      const path = rest[++i] ?? ''
      const read = process.files.read(path)
      if (!read.ok) {
        const reason = `[Errno 2] No such file or directory: '${path}'`
        yield* process.errors.write(`ERROR: Could not open requirements file: ${reason}\n`)
        return 1
      }
      names.push(...parseRequirements(textOf(read.value)))
    } else if (!arg.startsWith('-') && !/[/\\]|^\.$/.test(arg)) names.push(packageNameOf(arg))
  }
  yield* wait(process.computer.sleep(seconds(2)))
  for (const name of names) {
    process.computer.recordGap(libraryGap(name))
    const program =
      packageExecutables[name] ?? (Object.hasOwn(serverPorts, name) ? name : undefined)
    if (program !== undefined) addProgram(process, program)
  }
  const installed = names.map((name) => `${name}-${packageVersion(name)}`).join(' ')
  if (names.length > 0) yield* process.print(`Successfully installed ${installed}\n`)
  return 0
}

function parseRequirements(text: string): string[] {
  const lines = text.split('\n').map((line) => line.replace(/#.*/, '').trim())
  return lines.filter((line) => line !== '' && !line.startsWith('-')).map(packageNameOf)
}

/**
 * Returns the normalized package name of a requirement: `uvicorn` for `uvicorn[standard]>=0.30`.
 */
function packageNameOf(requirement: string): string {
  return (/^[\w.-]+/.exec(requirement)?.[0] ?? requirement).toLowerCase().replaceAll('_', '-')
}

function addProgram(process: Process, program: string): void {
  if (Object.hasOwn(serverPorts, program)) installPrograms(process, [program], binDirectory, '')
  else process.files.write(`${binDirectory}/${program}`, newProgram('guess').content, 0o755)
}

/**
 * A Python web server, such as `gunicorn -b 0.0.0.0:5000 app:app`. Its response is extracted from
 * the source code of the application's module.
 */
function* pythonServer(process: Process): Task<number> {
  const name = process.args[0]?.split('/').at(-1) ?? ''
  const args = process.args.slice(1)
  const { files, variables } = process
  const portFlag = /(?:^|\s)(?:-b|--bind|--listen|--port|-p)[\s=]*(?:\S*:)?(\d+)(?=\s|$)/
  const port = Number(portFlag.exec(args.join(' '))?.[1] ?? variables.get('PORT') ?? 0)
  const target = args.find((arg) => /^[A-Za-z_][\w.]*:\w+(\(\))?$/.test(arg))
  const moduleArg = target ?? args.findLast((arg) => /^[A-Za-z_][\w./]*$/.test(arg)) ?? ''
  const module = moduleArg.replace(/(\.py)?(:.*)?$/, '').replaceAll('.', '/')
  const app = (variables.get('FLASK_APP') ?? '').replace(/(\.py)?(:\w+)?$/, '')
  const paths = [module, app, 'app', 'main', 'wsgi'].map((item) => `${item}.py`)
  const found = paths.map((path) => files.read(path)).find((read) => read.ok)
  const code = found?.ok ? textOf(found.value) : ''
  return yield* serveScript(process, code, port || (serverPorts[name] ?? 0))
}

export const pythonPrograms = Object.fromEntries(
  Object.keys(serverPorts).map((name) => [name, pythonServer]),
)
