import type { ProcessEnv } from '../../sim/process'
import type { RaftLogger } from '../raft'

type LogLevel = 'info' | 'warn' | 'error' | 'panic' | 'fatal'

/** Writes a line to etcd's log, in zap's JSON format. The container runtime adds the time. */
export function log(
  env: Pick<ProcessEnv, 'note'>,
  level: LogLevel,
  { msg, ...fields }: { readonly msg: string; readonly [field: string]: unknown },
): void {
  env.note('program.output', JSON.stringify({ level, msg, ...fields }))
}

/**
 * Passes Raft's lines to etcd's log, at the default level. Raft prints node IDs in hexadecimal, and
 * `memberIdOf` returns the member ID that etcd prints instead, or undefined for another number.
 */
export function raftLogger(
  env: Pick<ProcessEnv, 'note'>,
  memberIdOf: (nodeId: number) => string | undefined,
): RaftLogger {
  const toMemberId = (digits: string) => memberIdOf(Number.parseInt(digits, 16)) ?? digits
  const at = (level: LogLevel) => (line: string) =>
    log(env, level, { msg: line.replace(/\b[\da-f]+\b/g, toMemberId), logger: 'raft' })
  return { debug: () => {}, info: at('info'), warning: at('warn'), error: at('error') }
}
