// What kube-apiserver logs while it can't connect to etcd: gRPC's warnings, and its own last line.

import type { ProcessEnv } from '../../sim/process'
import { type Micros, seconds } from '../../sim/time'
import { goQuote } from '../../std/go-text'
import type { ConnectionError } from '../etcd/client'

/** How long an API server tries to reach etcd at startup, before it exits. */
export const storageTimeout: Micros = seconds(20)
/** The exit code of `klog.Fatal`. */
export const exitFatal = 255
/** gRPC backs off between its attempts, and logs one line for each. */
const warningInterval: Micros = seconds(10)

const dialErrors = { refused: 'connection refused', 'no route': 'no route to host' }

export const storageFailure = (reason: string): string =>
  `F instance.go:232] Error creating leases: error creating storage factory: ${reason}`

export function connectionWarning(address: string, error: ConnectionError): string {
  const description =
    typeof error === 'string'
      ? `transport: Error while dialing: dial tcp ${address}: connect: ${dialErrors[error]}`
      : error.handshake
  const target = `{Addr: "${address}", ServerName: "${address}", }`
  return `W logging.go:55] [core] grpc: addrConn.createTransport failed to connect to ${target}. Err: connection error: desc = ${goQuote(description)}`
}

/**
 * Returns a handler that logs an API server's connection errors. A server that has never reached etcd
 * exits at a failed handshake, once `storageTimeout` has passed.
 */
export function connectionErrorHandler(
  env: ProcessEnv,
  hasConnected: () => boolean,
): (address: string, error: ConnectionError) => void {
  const startedAt = env.clock.monotonic()
  const loggedAt = new Map<string, Micros>()
  return (address, error) => {
    const now = env.clock.monotonic()
    const warning = connectionWarning(address, error)
    if (now >= (loggedAt.get(warning) ?? Number.NEGATIVE_INFINITY) + warningInterval) {
      loggedAt.set(warning, now)
      env.note('program.output', warning)
    }
    if (typeof error === 'string' || hasConnected() || now < startedAt + storageTimeout) return
    env.note('program.output', storageFailure('context deadline exceeded'))
    env.causes.decide({ saw: `couldn't connect to etcd (${error.handshake})` })
    env.exit(exitFatal)
  }
}
