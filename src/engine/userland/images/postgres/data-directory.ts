// PostgreSQL's data directory, `PGDATA`, and the checks that the server makes of it at startup.
import { errorText } from '../../files/errno'
import type { Process } from '../../shell/process'
import { readText } from '../servers/data-files'
import { plainTime } from '../servers/times'
import { SqlData } from '../sql/server'

/** A line of the server's log: its level, such as `FATAL`, and its text. */
export type LogEntry = readonly [level: string, text: string]

export const dataDirectoryOf = ({ variables }: Process): string =>
  variables.get('PGDATA') ?? '/var/lib/postgresql/data'

export const versionOf = ({ variables }: Process): string =>
  variables.get('PG_VERSION')?.split('-')[0] ?? '17.6'

export function versionText(process: Process): string {
  const version = versionOf(process)
  return `PostgreSQL ${version} (Debian ${version}-1.pgdg13+1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19) 14.2.0, 64-bit`
}

export function openData(process: Process): SqlData {
  const dialect = { isMysql: false, version: versionText(process) }
  return new SqlData(process, `${dataDirectoryOf(process)}/base/tables`, dialect)
}

const controlFileOf = (process: Process) => `${dataDirectoryOf(process)}/global/pg_control`

/** Records whether the server is running, from which the next start detects a crash. */
export function writeControlFile(process: Process, state: 'shut down' | 'in production'): void {
  const time = `${plainTime(process.computer.now())} UTC`
  process.files.write(controlFileOf(process), `${state}\n${time}\n`, 0o600)
}

/** Returns what the startup process logs about the previous run of the server. */
export function describePreviousRun(process: Process): readonly string[] {
  const [state, time] = (readText(process.files, controlFileOf(process)) ?? '').split('\n')
  if (state === 'shut down') return [`database system was shut down at ${time}`]
  return [
    `database system was interrupted; last known up at ${time}`,
    'database system was not properly shut down; automatic recovery in progress',
  ]
}

/** Returns the clients that `pg_hba.conf` lets in without a password. */
export function trustedClients(process: Process): 'all' | 'local' | 'none' {
  const rules = readText(process.files, `${dataDirectoryOf(process)}/pg_hba.conf`) ?? ''
  if (/^host\s+all\s+all\s+(all|0\.0\.0\.0\/0)\s+trust/m.test(rules)) return 'all'
  return /^local\s+all\s+all\s+(md5|scram-sha-256)/m.test(rules) ? 'none' : 'local'
}

/** The rules that `trustedClients` simulates: those for all databases and all users. */
const simulatedRules = {
  local: /^local all all (trust|md5|scram-sha-256)$/,
  loopback: /^host all all (127\.0\.0\.1\/32|::1\/128) trust$/,
  remote: /^host all all (all|0\.0\.0\.0\/0) (trust|md5|password|scram-sha-256)$/,
}

/** Returns the parts of `pg_hba.conf` that have no effect, named for a notice. */
export function unsimulatedRules(process: Process): readonly string[] {
  const rules = (readText(process.files, `${dataDirectoryOf(process)}/pg_hba.conf`) ?? '')
    .split('\n')
    .map((line) => line.replace(/#.*/, '').replace(/\s+/g, ' ').trim())
    .filter(Boolean)
  const names = rules
    .filter((rule) => !Object.values(simulatedRules).some((pattern) => pattern.test(rule)))
    .map((rule) => `"${rule}" in pg_hba.conf`)
  const allowsAllHosts = rules.some((rule) => simulatedRules.remote.test(rule))
  return allowsAllHosts ? names : [...names, "the removal of pg_hba.conf's rule for all hosts"]
}

/** Returns the log of a server that can't use its data directory. Empty if it can. `checkDataDir`. */
export function checkDataDirectory(process: Process): readonly LogEntry[] {
  const { files, variables } = process
  const directory = dataDirectoryOf(process)
  const top = files.stat(directory)
  if (!top.ok) {
    return [
      ['FATAL', `could not read permissions of directory "${directory}": ${errorText(top.error)}`],
    ]
  }
  if (top.value.uid !== files.user.uid) {
    return [
      ['FATAL', `data directory "${directory}" has wrong ownership`],
      ['HINT', 'The server must be started by the user that owns the data directory.'],
    ]
  }
  if ((top.value.mode & 0o027) !== 0) {
    return [
      ['FATAL', `data directory "${directory}" has invalid permissions`],
      ['DETAIL', 'Permissions should be u=rwx (0700) or u=rwx,g=rx (0750).'],
    ]
  }
  const major = readText(files, `${directory}/PG_VERSION`)?.trim()
  if (major === (variables.get('PG_MAJOR') ?? major)) return []
  const detail = `The data directory was initialized by PostgreSQL version ${major}, which is not compatible with this version ${versionOf(process)}.`
  return [
    ['FATAL', 'database files are incompatible with server'],
    ['DETAIL', detail],
  ]
}
