// The output of systemctl's `status`, `list-units`, `list-unit-files` and `show`.
import { humanDuration } from '../../../api/machinery/time'
import type { Micros } from '../../../sim/time'
import type { UserFiles } from '../../../userland/files/file-system'
import { formatDate } from '../../../userland/shell/dates'
import { describeExit, type UnitState } from '../systemd'
import { isEnabled, isMasked } from '../unit-files'
import { formatColumns } from './columns'

const subStates = {
  active: 'running',
  activating: 'auto-restart',
  inactive: 'dead',
  failed: 'failed',
}
const glyphs = { active: '●', activating: '●', inactive: '○', failed: '×' }

/** Returns the state of a unit's file, as `systemctl is-enabled` prints it. */
export function fileStateOf(files: UserFiles, unit: UnitState): string {
  if (isMasked(files, unit.name)) return 'masked'
  if (unit.load === 'loaded' && unit.files.length === 0) return 'static'
  return isEnabled(files, unit.name) ? 'enabled' : 'disabled'
}

function loadedText(files: UserFiles, unit: UnitState): string {
  const { name, load } = unit
  const reasons = {
    masked: 'is masked',
    'not-found': 'not found',
    'bad-setting': 'has a bad unit file setting',
  }
  if (load !== 'loaded') return `${load} (Reason: Unit ${name}.service ${reasons[load]}.)`
  const [file] = unit.files
  return file ? `loaded (${file.path}; ${fileStateOf(files, unit)}; preset: enabled)` : load
}

/** Formats the paths of drop-ins as a tree for each directory. */
function dropInLines({ files }: UnitState): string[] {
  const paths = files.slice(1).map(({ path }) => /^(.*)\/(.*)$/.exec(path) ?? [])
  return [...new Set(paths.map(([, directory]) => directory))].flatMap((directory, index) => [
    `${index === 0 ? '    Drop-In:' : ' '.repeat(12)} ${directory}`,
    `${' '.repeat(13)}└─${paths.flatMap((path) => (path[1] === directory ? path[2] : [])).join(', ')}`,
  ])
}

export function statusText(files: UserFiles, unit: UnitState, now: Micros): string {
  const { name, program, description, state, process, since, pid, args } = unit
  const code = process?.exited.done ? process.exited.value : undefined
  const hasFailed = state !== 'inactive' && Boolean(code)
  const result = hasFailed ? ` (Result: ${code === 137 ? 'signal' : 'exit-code'})` : ''
  const time = `${formatDate(since, '%a %F %T')} UTC; ${humanDuration(now - since)} ago`
  const active = `${state === 'failed' ? state : `${state} (${subStates[state]})`}${result}`
  const running = [
    `   Main PID: ${pid} (${program.slice(0, 15)})`,
    `     CGroup: /system.slice/${name}.service`,
    `             └─${pid} ${args.join(' ')}`,
  ]
  const exited = [`    Process: ${pid} ExecStart=${args.join(' ')} (${describeExit(code ?? 0)})`]
  return [
    `${glyphs[state]} ${name}.service${description === name ? '' : ` - ${description}`}`,
    `     Loaded: ${loadedText(files, unit)}`,
    ...dropInLines(unit),
    `     Active: ${active}${process ? ` since ${time}` : ''}`,
    ...(args.length === 0 ? [] : state === 'active' ? running : exited),
    '\n',
  ].join('\n')
}

export function unitsText(units: readonly UnitState[], hasLegend: boolean): string {
  const rows = units.map(({ name, load, state, description }) => {
    return [`  ${name}.service`, load, state, subStates[state], description]
  })
  const titles = ['  UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION']
  const table = formatColumns(hasLegend ? [titles, ...rows] : rows, { widthMin: 0, gap: 1 })
  return hasLegend ? `${table}\n${units.length} loaded units listed.\n` : table
}

export function unitFilesText(files: UserFiles, units: readonly UnitState[], hasLegend: boolean) {
  const rows = units.map((unit) => {
    const state = fileStateOf(files, unit)
    return [`${unit.name}.service`, state, state === 'static' ? '-' : 'enabled']
  })
  const titles = ['UNIT FILE', 'STATE', 'PRESET']
  const table = formatColumns(hasLegend ? [titles, ...rows] : rows, { widthMin: 0, gap: 1 })
  return hasLegend ? `${table}\n${units.length} unit files listed.\n` : table
}

/** Returns the properties that `systemctl show` prints. */
export function propertiesOf(files: UserFiles, unit: UnitState): ReadonlyMap<string, string> {
  const [main = '', ...dropIns] = unit.files.map(({ path }) => path)
  const properties = {
    MainPID: String(unit.state === 'active' ? unit.pid : 0),
    Id: `${unit.name}.service`,
    Description: unit.description,
    LoadState: unit.load,
    ActiveState: unit.state,
    SubState: subStates[unit.state],
    FragmentPath: main,
    DropInPaths: dropIns.join(' '),
    UnitFileState: fileStateOf(files, unit),
  }
  return new Map(Object.entries(properties))
}

export const matchesState = (unit: UnitState, state: string): boolean =>
  [unit.load, unit.state, subStates[unit.state]].includes(state)
