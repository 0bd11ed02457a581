import { initialCommit, initialVersion } from '../../api/machinery/releases'
import type { KubeObject, ResourceRef } from '../../api/object'
import type { Certificate } from '../../api/pki/certificate'
import type { TypeNode } from '../../api/schema/schema'
import type { Connection, ConnectionFrame, Listing, ObjectOutcome } from '../../client/connection'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { WatchHandle, WatchSink } from '../../client/transport'
import type { ServerTrust } from '../../client/wire'
import type { Future, Task } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { GapRecorder } from '../../std/gap'
import type { UserFiles } from '../../userland/files/file-system'
import type { HttpResponse, PortService } from '../../userland/net/network'
import type { Terminal } from '../../userland/shell/process'
import type { Input, Output } from '../../userland/shell/streams'

export const userAgent = `kubectl/${initialVersion} (linux/amd64) kubernetes/${initialCommit.slice(0, 7)}`

/**
 * Everything that kubectl needs from the computer it runs on. Normally backed by a process; shell
 * completion provides a minimal implementation without one.
 */
export interface Environment extends GapRecorder {
  readonly variables: ReadonlyMap<string, string>
  readonly files: UserFiles
  readonly input: Input
  readonly output: Output
  readonly errors: Output
  /** The process's terminal. Undefined if it has none. */
  readonly terminal: Terminal | undefined
  /** The `version.Info` of a kubectl that a package installed. Undefined for the user's own. */
  readonly build?: { readonly [field: string]: string } | undefined
  /** True in `kubarium attach`, where the simulator's limits don't apply. */
  readonly isRealCluster?: true
  /** The process ID, which appears in klog lines. */
  readonly pid: number
  /** Returns the time on the computer's wall clock. */
  now(): Micros
  sleep(delay: Micros): Future<void>
  /** Returns a random integer in [0, bound). */
  random(bound: number): number
  /** Serves a local port until the command ends. Returns false if the port is in use. */
  listen(port: number, service: PortService): boolean
  /** Reports each port that `port-forward` has opened. It must only observe. */
  onForward?(pod: KubeObject, port: { readonly local: number; readonly remote: number }): void
  /**
   * Runs another program, such as an editor or `diff`, with kubectl's standard streams. Returns its
   * exit code.
   */
  run(args: readonly string[]): Task<number>
  /** Sends a GET, and returns the response or an error message. Undefined in shell completion. */
  readUrl?(url: string): Task<HttpResponse | string>
  /** Sets the handler for Ctrl+C. Undefined restores the default, which terminates the command. */
  onInterrupt(handler: (() => void) | undefined): void
  /** Sets or removes the handler for SIGTERM. */
  onTerminate?(handler: (() => void) | undefined): void
  /** Sets or removes the handler for a change of the terminal's size. */
  onResize?(handler: (() => void) | undefined): void
  /**
   * Receives the outcome for each object of a manifest as structured data. Undefined if the caller
   * needs only the printed output.
   */
  readonly onOutcome?: ((outcome: ObjectOutcome) => void) | undefined
  /** Receives what `get` and `describe` print. It must only observe. */
  readonly onListing?: ((listing: Listing) => void) | undefined
  /** Receives the end of a command that changes objects. It must only observe. */
  readonly onWriteEnd?: ((end: WriteEnd) => void) | undefined
  /** Prints the pending lines of the request log. Undefined below `-v=6`. */
  flushLog?(): Task<void>
  /**
   * Returns the API server's schema for a strategic merge patch of a kind, or undefined if the kind
   * takes none. Undefined in the simulator, whose API server has the built-in schemas.
   */
  patchSchemaOf?(resource: ResourceRef, builtIn: TypeNode | undefined): Task<TypeNode | undefined>
  /** Returns a handle to an API server. No connection is opened until a request is sent. */
  dial(address: ServerAddress): ServerHandle
}

/** How a command that changes objects has ended. */
export interface WriteEnd {
  /** The command with its arguments. */
  readonly line: string
  /** kubectl's whole error. Undefined unless the write was refused. */
  readonly refusal: string | undefined
}

/** The server URL and the credentials that a kubeconfig provides. */
export interface ServerAddress {
  /** The API server's URL, such as `https://load-balancer:6443`. */
  readonly url: string
  readonly certificate?: Certificate | undefined
  readonly token?: string | undefined
  /** Undefined if the server's certificate is not verified. */
  readonly trust?: ServerTrust | undefined
  /** Whether the client is the cluster's admin without presenting credentials. */
  readonly isAdministrator?: boolean
}

/**
 * A client-side handle to an API server. Open watches and connections are closed when the command
 * ends.
 */
export interface ServerHandle {
  send<T = unknown>(request: ApiRequest): Future<ApiResponse<T>>
  /** Opens a streaming request: a watch, or a followed pod log. */
  watch(request: ApiRequest, sink: WatchSink): WatchHandle
  connect(request: ApiRequest, onFrame: (frame: ConnectionFrame) => void): Connection
}
