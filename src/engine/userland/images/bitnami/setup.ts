// What the `setup.sh` scripts of Bitnami's images share: settings from the environment, the log
// format of `liblog.sh`, and the checks of passwords and data directories.
import type { Task } from '../../../sim/task'
import { errorText } from '../../files/errno'
import { writeAccess } from '../../files/user'
import type { Process } from '../../shell/process'
import { makeDirectories } from '../servers/data-files'
import { readEnvOrFile } from '../servers/secret'
import { fraction, plainTime } from '../servers/times'
import { type InitSession, listInitScripts, runInitScript } from '../sql/init-script'

/** Matches the variables that the kubelet sets for Services. */
const serviceVariable = /_SERVICE_(HOST|PORT)|_PORT$|_PORT_\d+_/
const offValue = /^(no|false|off|0|)$/i

export class BitnamiSetup {
  readonly process: Process
  readonly #name: string
  readonly #prefixes: readonly string[]
  readonly #readNames = new Set<string>()

  /** `prefixes` start the names of the image's variables. The first one has precedence. */
  constructor(process: Process, name: string, prefixes: readonly string[]) {
    this.process = process
    this.#name = name
    this.#prefixes = prefixes
  }

  /** Returns the first of the settings, named without a prefix, that is set. Empty if none is. */
  get(...suffixes: readonly string[]): string {
    const names = this.#prefixes.flatMap((prefix) => suffixes.map((name) => `${prefix}_${name}`))
    for (const name of names) this.#readNames.add(name)
    return names.map((name) => readEnvOrFile(this.process, name)).find(Boolean) ?? ''
  }

  /** Returns the image's variables that turn something on, and that `get` was not asked for. */
  unreadVariables(): string[] {
    return [...this.process.variables]
      .filter(([name]) => this.#prefixes.some((prefix) => name.startsWith(`${prefix}_`)))
      .filter(([name, value]) => !serviceVariable.test(name) && !offValue.test(value))
      .map(([name]) => name)
      .filter((name) => !this.#readNames.has(name.replace(/_FILE$/, '')))
  }

  *log(level: 'INFO' | 'WARN' | 'ERROR', text: string): Task<void> {
    const now = this.process.computer.now()
    const time = `${plainTime(now).slice(11)}.${fraction(now, 2)}`
    yield* this.process.errors.write(`${this.#name} ${time} ${level.padEnd(5)} ==> ${text}\n`)
  }

  /** Returns false, after logging why, if a password is empty and that is not allowed. */
  *checkPassword(suffix: string): Task<boolean> {
    const allowsEmpty = this.process.variables.get('ALLOW_EMPTY_PASSWORD') ?? ''
    if (this.get(suffix) !== '') return true
    if (/^(yes|true|1)$/i.test(allowsEmpty)) {
      yield* this.log(
        'WARN',
        `You set the environment variable ALLOW_EMPTY_PASSWORD=${allowsEmpty}. For safety reasons, do not use this flag in a production environment.`,
      )
      return true
    }
    yield* this.log(
      'ERROR',
      `The ${this.#prefixes[0]}_${suffix} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development.`,
    )
    return false
  }

  /** Returns false, after printing why, if the directory can't be created or written to. */
  *ensureDirectory(path: string): Task<boolean> {
    const { files, errors } = this.process
    const made = makeDirectories(files, path)
    if (made.ok && files.canAccess(path, writeAccess)) return true
    const reason = errorText(made.ok ? 'EACCES' : made.error)
    yield* errors.write(`mkdir: cannot create directory '${path}': ${reason}\n`)
    return false
  }

  /** Runs the scripts in `/docker-entrypoint-initdb.d`. Returns false if one fails. */
  *runInitScripts(session: InitSession): Task<boolean> {
    const scripts = listInitScripts(this.process).filter(({ verb }) => verb !== 'ignoring')
    if (scripts.length > 0)
      yield* this.log('INFO', "Loading user's custom files from /docker-entrypoint-initdb.d ...")
    for (const { path } of scripts) {
      const response = yield* runInitScript(this.process, path, session)
      if (typeof response === 'number' && response !== 0) return false
      if (typeof response === 'number' || !response?.fault) continue
      yield* this.log('ERROR', `Failed executing ${path}: ${response.statement}`)
      return false
    }
    return true
  }
}
