import type { Connection, ConnectionFrame, ObjectOutcome } from '../../client/connection'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { WatchHandle, WatchSink } from '../../client/transport'
import type { Future, Task } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { UserFiles } from '../../userland/files/file-system'
import type { PortService } from '../../userland/net/network'
import type { Terminal } from '../../userland/shell/process'
import type { Input, Output } from '../../userland/shell/streams'

/**
 * What kubectl needs of the computer that it runs on: its process there, or, for the page's own
 * buttons, an answer made of promises.
 */
export interface Environment {
  readonly variables: ReadonlyMap<string, string>
  readonly files: UserFiles
  readonly input: Input
  readonly output: Output
  readonly errors: Output
  /** Missing without one. */
  readonly terminal: Terminal | undefined
  /** Its process, as its log names it. */
  readonly pid: number
  /** By the computer's wall clock. */
  now(): Micros
  sleep(delay: Micros): Future<void>
  /** An integer in [0, bound). */
  random(bound: number): number
  /** Answers at a port of the computer while the command runs; false when the port is taken. */
  listen(port: number, service: PortService): boolean
  /** Another program of the computer, with these streams: an editor, `diff`. Gives its exit code. */
  run(args: readonly string[]): Task<number>
  /** What Ctrl+C does while the command runs; undefined: it ends the command. */
  onInterrupt(handler: (() => void) | undefined): void
  /** Hears what became of each object of a file; missing when only the printed lines count. */
  readonly onOutcome?: ((outcome: ObjectOutcome) => void) | undefined
  /** Opens nothing yet: requests do. */
  dial(address: ServerAddress): Server
}

/** What a kubeconfig says of a cluster and a user. */
export interface ServerAddress {
  /** `https://load-balancer:6443`. */
  readonly url: string
  readonly user: ConfigUser
}

export interface ConfigUser {
  readonly 'client-certificate-data'?: string
  readonly 'client-key-data'?: string
  readonly token?: string
  readonly username?: string
  readonly password?: string
}

/** An API server as seen from the computer. What is open ends with the command. */
export interface Server {
  send<T = unknown>(request: ApiRequest): Future<ApiResponse<T>>
  /** A watch, or a pod's log that is followed. */
  watch(request: ApiRequest, sink: WatchSink): WatchHandle
  connect(request: ApiRequest, hear: (frame: ConnectionFrame) => void): Connection
}
