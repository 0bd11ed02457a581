// Unit files, as systemd.unit(5) and systemd.service(5) describe them: where they are, how drop-ins
// combine, and the command line that results.
import { type Micros, seconds } from '../../sim/time'
import { textOf } from '../../std/bytes'
import type { UserFiles } from '../../userland/files/file-system'

export const vendorDirectory = '/usr/lib/systemd/system'
export const adminDirectory = '/etc/systemd/system'
export const wantsDirectory = `${adminDirectory}/multi-user.target.wants`
/** A shorter `RestartSec` would let a failing unit take all of the simulation's time. */
const restartDelayMin = seconds(1)

export interface UnitFile {
  readonly path: string
  readonly text: string
}

/** The settings of a service, from its unit file and drop-ins. */
export interface SystemdService {
  /** The values of `ExecStart`. A valid service has exactly one. */
  readonly commands: readonly string[]
  readonly environment: readonly string[]
  readonly environmentFiles: readonly string[]
  readonly restart: string
  readonly restartDelay: Micros
  /** The names of the settings that have no effect. */
  readonly unsimulated: readonly string[]
}

/** The settings that are simulated, or that only order and describe units. */
const silentSettings =
  /^(ExecStart|Environment(File)?|Restart(Sec)?|Description|Documentation|After|Wants|WantedBy)$/

function readText(files: UserFiles, path: string): string | undefined {
  const content = files.read(path)
  return content.ok ? textOf(content.value) : undefined
}

export function isMasked(files: UserFiles, name: string): boolean {
  const node = files.stat(`${adminDirectory}/${name}.service`, false)
  return node.ok && node.value.type === 'link' && node.value.target === '/dev/null'
}

export function isEnabled(files: UserFiles, name: string): boolean {
  return files.stat(`${wantsDirectory}/${name}.service`, false).ok
}

/**
 * Reads a service's unit file, followed by its drop-ins in the order of their names. A file in
 * `/etc` replaces the vendor's file of the same name. Empty if the unit is masked or has no file.
 */
export function readUnitFiles(files: UserFiles, name: string): readonly UnitFile[] {
  const directories = [adminDirectory, vendorDirectory]
  const find = (relative: string): UnitFile[] =>
    directories
      .map((directory) => `${directory}/${relative}`)
      .filter((path) => files.exists(path))
      .slice(0, 1)
      .map((path) => ({ path, text: readText(files, path) ?? '' }))
  const main = isMasked(files, name) ? [] : find(`${name}.service`)
  const dropIns = directories.flatMap((directory) => {
    const listed = files.list(`${directory}/${name}.service.d`)
    return listed.ok ? listed.value.filter((file) => file.endsWith('.conf')) : []
  })
  const names = main.length > 0 ? [...new Set(dropIns)].sort() : []
  return [...main, ...names.flatMap((file) => find(`${name}.service.d/${file}`))]
}

/** Splits a setting into words, and removes their quotes. */
const wordsOf = (text: string): string[] =>
  (text.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'),
  )

/** Returns the `Name=value` lines of a unit file or an environment file. */
function assignmentsOf(text: string): (readonly [name: string, value: string])[] {
  const lines = text.replaceAll('\\\n', ' ').matchAll(/^[ \t]*(\w+)[ \t]*=(.*)$/gm)
  return Array.from(lines, ([, name = '', value = '']) => [name, value.trim()])
}

export function parseService(unitFiles: readonly UnitFile[]): SystemdService {
  const settings = new Map<string, string[]>()
  for (const [name, value] of unitFiles.flatMap(({ text }) => assignmentsOf(text))) {
    // An empty value resets a list.
    settings.set(name, value === '' ? [] : [...(settings.get(name) ?? []), value])
  }
  const delay = seconds(Number(/^\d+(?=s?$)/.exec(settings.get('RestartSec')?.at(-1) ?? '')))
  return {
    commands: settings.get('ExecStart') ?? [],
    environment: settings.get('Environment')?.flatMap(wordsOf) ?? [],
    environmentFiles: settings.get('EnvironmentFile')?.map((path) => path.replace(/^-/, '')) ?? [],
    restart: settings.get('Restart')?.at(-1) ?? 'no',
    restartDelay: Math.max(restartDelayMin, delay),
    unsimulated: [...settings.keys()].filter((name) => !silentSettings.test(name)),
  }
}

/** Returns a service's command line. systemd reads the environment files at every start. */
export function expandCommand(service: SystemdService, files: UserFiles): readonly string[] {
  const fromFiles = service.environmentFiles
    .flatMap((path) => assignmentsOf(readText(files, path) ?? ''))
    .map(([name, value]) => [name, value.replace(/^(["'])(.*)\1$/, '$2')] as const)
  const variables = new Map([...service.environment.flatMap(assignmentsOf), ...fromFiles])
  return wordsOf(service.commands[0] ?? '').flatMap((word) =>
    /^\$\w+$/.test(word)
      ? wordsOf(variables.get(word.slice(1)) ?? '')
      : word.replace(/\$\{(\w+)\}/g, (_, name: string) => variables.get(name) ?? ''),
  )
}
