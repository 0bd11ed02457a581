import type { Status } from '../api/generated/meta-v1'
import type { KubeObject } from '../api/object'
import type { FlowControl } from './receive-buffer'
import type { ApiResponse } from './request'

/** Why the page hides explanations. Runs store these names. `challenge` includes exams. */
export type HiddenReason = 'restoring' | 'question' | 'challenge' | 'exercise'

/**
 * A message from the client on an exec, attach or port-forward connection; client-go has
 * `remotecommand` and `portforward` for these. Each character of `bytes` is one byte. Channel 0 is
 * the program's stdin; a port-forward has one channel per forwarded connection.
 */
export type ConnectionInput =
  | {
      readonly type: 'bytes'
      readonly channel: number
      readonly bytes: string
      /**
       * For a workstation shell, why explanations were hidden when the user typed this. Undefined if
       * they weren't, and for a script's input.
       */
      readonly hiddenReason?: HiddenReason
    }
  /** The client has no more input for this channel. */
  | { readonly type: 'end'; readonly channel: number }
  | { readonly type: 'resize'; readonly columns: number; readonly rows: number }
  /** Opens a new connection of a port-forward. The simulated kubectl adds a `RequestSideband`. */
  | {
      readonly type: 'dial'
      readonly channel: number
      readonly port: number
      readonly sideband?: object
    }
  /**
   * The reply to an `edit` frame. `text` is the saved content, or undefined if the user cancelled.
   */
  | { readonly type: 'edited'; readonly id: number; readonly text?: string }
  /** The client disconnected. No more input follows. */
  | { readonly type: 'hangUp' }

/** A file that a program has opened for the user to edit. */
export interface TextToEdit {
  /** The ID of this editing session, unique within its terminal. IDs start at 1. */
  readonly id: number
  readonly path: string
  readonly text: string
  /** The command that opened the file, such as `kubectl edit deployment web`. */
  readonly command: string
  /**
   * The file's name among the files that are shared with the page's editor. Undefined if it is not
   * shared.
   */
  readonly shared?: string
  /** The line on which to put the cursor; counts from 1. */
  readonly line?: number
  /** The error from the previous attempt to save the file. Undefined if there was none. */
  readonly problem?: string
}

/**
 * The result of a kubectl command for one object of its input files: the structured form of the
 * line that it prints.
 */
export interface ObjectOutcome {
  /** The object's index among all objects that the command read; counts from 0. */
  readonly index: number
  /**
   * The object's name as kubectl prints it: `deployment.apps/web`. Undefined if the command could
   * not determine it.
   */
  readonly name?: string
  /** The object's API path. */
  readonly path?: string
  /**
   * The operation on the object: `created`, `configured`, `unchanged` or `deleted`. Undefined if it
   * failed.
   */
  readonly operation?: string
  /**
   * The live object before the command. Undefined if it did not exist, or the command did not read
   * it.
   */
  readonly before?: KubeObject
  /** The live object after the command, or the object that a dry run would have stored. */
  readonly after?: KubeObject
  /**
   * The API server's error, or only a message if the error is kubectl's own. `code` is 0 if there
   * was no response.
   */
  readonly failure?: Partial<Status>
}

/** What `kubectl get` or `describe` has printed to a terminal. */
export interface Listing {
  /** The API paths of the objects. */
  readonly paths: readonly string[]
  /** Where the command looked, and for what. Undefined unless it found nothing in one namespace. */
  readonly miss?: {
    readonly namespace: string
    readonly sought: readonly { kind: string; resource: string; name: string | undefined }[]
  }
}

/** An open connection from a terminal to a pod. */
export interface PodStream {
  /** `exec`, `attach` or `logs`. */
  readonly command: string
  /** As `namespace/name`. */
  readonly pod: string
}

/**
 * A message to the client on a connection. For exec and attach, channel 1 is stdout and channel 2
 * is stderr.
 */
export type ConnectionFrame =
  | { readonly type: 'open' }
  | { readonly type: 'bytes'; readonly channel: number; readonly bytes: string }
  /** Sent by kubectl on the workstation for each object of a file that it processes. */
  | { readonly type: 'outcome'; readonly outcome: ObjectOutcome }
  /**
   * Sent by a workstation shell to switch the terminal between raw mode (each key) and line mode.
   */
  | { readonly type: 'mode'; readonly isRaw: boolean }
  /** Sent by a workstation shell when a program waits for the user to edit a file. */
  | { readonly type: 'edit'; readonly edit: TextToEdit }
  /**
   * Sent by a workstation shell when a program stops waiting for the user to edit the file with
   * this id.
   */
  | { readonly type: 'editOver'; readonly id: number }
  /** Sent by a workstation shell when kubectl has printed objects to it. */
  | { readonly type: 'listing'; readonly listing: Listing }
  /** Sent by a workstation shell with all its open streams, whenever one opens or ends. */
  | { readonly type: 'streams'; readonly streams: readonly PodStream[] }
  /** One forwarded connection of a port-forward has ended. `error` is the reason if it failed. */
  | {
      readonly type: 'end'
      readonly channel: number
      readonly error?: string
      /** The `ResponseSideband`, if the connection was opened with TLS. */
      readonly sideband?: object
    }
  /**
   * The last frame. Before `open` it holds the server's rejection; afterwards its body is the
   * Status with the program's result. `status` is 0 if the connection broke.
   */
  | { readonly type: 'done'; readonly response: ApiResponse }

export interface Connection {
  send(input: ConnectionInput): void
  /**
   * Asks the remote end of the connection to pause or resume its output. Undefined for clients
   * outside the simulation, whose speed must not affect a run.
   */
  controlFlow?(message: FlowControl): void
  /** Whether a workstation shell is waiting for input. Undefined for other connections. */
  isWaiting?(): boolean
}
