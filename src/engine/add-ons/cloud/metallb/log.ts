import { formatTime } from '../../../api/machinery/time'
import type { ProcessEnv } from '../../../sim/process'

interface Fields {
  readonly msg: string
  /** Defaults to `info`. */
  readonly level?: 'warn' | 'error'
  readonly [field: string]: string | readonly string[] | undefined
}

/** Writes a line to MetalLB's log as go-kit's JSON logger does, with sorted keys. */
export function log(env: ProcessEnv, caller: string, fields: Fields): void {
  const entry = { caller, level: 'info', ts: formatTime(env.clock.wall()), ...fields }
  env.note('program.output', JSON.stringify(entry, Object.keys(entry).sort()))
}

export const logStart = (env: ProcessEnv): void =>
  log(env, 'k8s.go:389', { msg: 'Starting Manager', op: 'Run' })
