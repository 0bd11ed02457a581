import type { ProcessEnv } from '../../sim/process'

type LogLevel = 'info' | 'warn' | 'panic' | 'fatal'

/** Writes a line to etcd's log, in zap's JSON format. The container runtime adds the time. */
export function log(
  env: Pick<ProcessEnv, 'note'>,
  level: LogLevel,
  { msg, ...fields }: { readonly msg: string; readonly [field: string]: unknown },
): void {
  env.note('program.output', JSON.stringify({ level, msg, ...fields }))
}
