// The messages between the simulated `ssh` client and `sshd`. They stand in for an SSH session
// channel.
import type { FlowControl } from '../../client/receive-buffer'
import type { EditorFrame } from './editor-bridge'

/** The port on which each machine's sshd listens. */
export const sshPort = 22

/**
 * The request that opens an SSH session: a login shell, or a single command if `command` is set.
 */
export interface SshRequest {
  readonly command?: string
  readonly terminal?: { readonly columns: number; readonly rows: number }
  /** Whether the client's process is typed. */
  readonly isTyped: boolean
}

export type SshInput =
  | FlowControl
  | { readonly type: 'edited'; readonly id: number; readonly text: string | undefined }
  | { readonly type: 'bytes'; readonly bytes: string }
  | { readonly type: 'end' }
  | { readonly type: 'resize'; readonly columns: number; readonly rows: number }

export type SshOutput =
  | EditorFrame
  | { readonly type: 'bytes'; readonly stream: 'stdout' | 'stderr'; readonly bytes: string }
  | { readonly type: 'exit'; readonly code: number }
