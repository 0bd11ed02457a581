import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { absolute } from '../../files/walk'
import type { Process, Program } from '../../shell/process'
import { addExecutable, recordLibrary } from '../packages/install'
import { replaceProcess } from '../servers/execute'
import { guess } from '../stand-ins/guess'
import { describedProgramName } from '../stand-ins/guessed-service'

interface PackageJson {
  readonly name?: string
  readonly version?: string
  readonly scripts?: { readonly [name: string]: string }
  readonly dependencies?: object
  readonly devDependencies?: object
}

const installCommands = /^(i|install|ci|add|update|global)$/

/**
 * Creates `npm` or `yarn`. Both run the scripts in `package.json`, and only pretend to install
 * packages.
 */
export function packageManager(name: 'npm' | 'yarn', version: string): Program {
  return function* (process) {
    const { args, computer } = process
    const positional = args.slice(1).filter((arg) => !arg.startsWith('-'))
    if (/^(-v|--version)$/.test(args[1] ?? '')) {
      yield* process.print(`${version}\n`)
      return 0
    }
    const [verb = name === 'yarn' ? 'install' : '', ...rest] = positional
    if (/^(cache|config|prune)$/.test(verb)) return 0
    // These flags name another `package.json`.
    if (args.some((arg) => /^(-w|--(prefix|cwd|workspace))/.test(arg))) return yield* guess(process)
    const manifest = readPackage(process)
    const own = typeof manifest === 'string' ? undefined : manifest
    if (installCommands.test(verb) && (own || rest.length > 0)) {
      // A build skips this script, which may compile the app.
      if (own?.scripts?.postinstall && !computer.declared) yield* guess(process)
      return yield* install(process, verb === 'global' ? rest.slice(1) : rest, own)
    }
    if (typeof manifest === 'string') return yield* fail(process, name, manifest)
    const isRun = /^(run|run-script)$/.test(verb)
    const script = isRun ? (rest[0] ?? '') : verb
    const command = manifest.scripts?.[script] ?? defaultScript(process, script)
    if (command !== undefined) return yield* runScript(process, manifest, script, command)
    if (isRun || /^(start|test|stop|restart)$/.test(script)) {
      return yield* fail(process, name, `Missing script: "${script}"`)
    }
    return yield* guess(process)
  }
}

/**
 * Returns npm's default for a script: without a `start` script, `npm start` runs `server.js`.
 * Undefined if there is no default.
 */
function defaultScript({ files }: Process, script: string): string | undefined {
  return script === 'start' && files.exists('server.js') ? 'node server.js' : undefined
}

/** Reads `package.json`. Returns an error message if the file is missing or invalid. */
function readPackage({ files }: Process): PackageJson | string {
  const read = files.read('package.json')
  if (!read.ok) return `Could not read package.json: Error: ENOENT: no such file or directory`
  try {
    const value: unknown = JSON.parse(textOf(read.value))
    return typeof value === 'object' && value !== null ? value : {}
  } catch {
    return 'Failed to parse package.json: it is no JSON'
  }
}

function* fail(process: Process, name: string, reason: string): Task<number> {
  yield* process.errors.write(name === 'npm' ? `npm error ${reason}\n` : `error ${reason}\n`)
  return 1
}

function* install(process: Process, named: readonly string[], own?: PackageJson): Task<number> {
  const isGlobal = process.args.some((arg) => /^(-g|(--)?global|--location=global)$/.test(arg))
  const listed = isGlobal ? [] : Object.keys({ ...own?.dependencies, ...own?.devDependencies })
  const packages = [...listed, ...named.map((name) => name.replace(/(?!^)@.*/, ''))]
  const bin = isGlobal ? '/usr/local/bin' : 'node_modules/.bin'
  for (const name of packages.flatMap((name) => recordLibrary(process, name)))
    addExecutable(process, `${bin}/${name}`)
  yield* wait(process.computer.sleep(seconds(2)))
  yield* process.print(`\nadded ${packages.length} packages in 2s\n`)
  return 0
}

/**
 * Runs a script from `package.json`. The shell replaces the package manager's process, so that
 * signals reach the script.
 */
function* runScript(
  process: Process,
  { name = 'app', version = '1.0.0' }: PackageJson,
  script: string,
  text: string,
): Task<number> {
  const { args, computer, files, variables } = process
  if (computer.program(describedProgramName)) return yield* guess(process)
  // yarn passes on all arguments after the script's name, and npm only those after `--`.
  const last = args.indexOf(args.includes('--') || args[0] !== 'yarn' ? '--' : script)
  const command = [text, ...(last < 0 ? [] : args.slice(last + 1))].join(' ')
  variables.set('PATH', `${absolute(files.cwd, 'node_modules/.bin')}:${variables.get('PATH')}`)
  yield* process.print(`\n> ${name}@${version} ${script}\n> ${command}\n\n`)
  return yield* replaceProcess(process, ['/bin/sh', '-c', command])
}
