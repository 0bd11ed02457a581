import { exitFatal, storageFailure } from '../../control-plane/apiserver/etcd-connection'
import type { Micros } from '../../sim/time'
import type { Gap } from '../../std/gap'
import { goQuote } from '../../std/go-text'

/** Describes how a cluster component fails at startup. */
export interface StartupFailure {
  /** The last line that the failing component logs before it exits. */
  readonly output: string
  /** The lines that it logs at once, before that. */
  readonly warnings?: readonly string[]
  readonly exitCode: number
  /** The error, for captions and stories. */
  readonly error?: string
  /** Undefined if the real component would fail too. */
  readonly gap?: Gap
  /** How long the component runs before it exits. Undefined for the default of 200 ms. */
  readonly after?: Micros
}

/** The generic failure of a Kubernetes component whose flags were parsed successfully. */
export const commandFailed = (error: string | Gap): StartupFailure =>
  typeof error === 'string'
    ? { output: `E run.go:72] "command failed" err=${goQuote(error)}`, exitCode: 1, error }
    : { ...commandFailed(error.notice), gap: error }

/** The failure of an API server that can't reach any etcd member. */
export const etcdUnreachable = (reason: string): StartupFailure => ({
  output: storageFailure(reason),
  exitCode: exitFatal,
})
