import type { FlowControl } from '../../client/receive-buffer'

/** Where machines let their administrators in. */
export const sshPort = 22

/** What a client asks for: a shell, or one command in it. */
export interface SshRequest {
  readonly command?: string
  readonly terminal?: { readonly columns: number; readonly rows: number }
}

export type SshInput =
  | FlowControl
  | { readonly type: 'bytes'; readonly bytes: string }
  | { readonly type: 'end' }
  | { readonly type: 'resize'; readonly columns: number; readonly rows: number }

export type SshOutput =
  | { readonly type: 'bytes'; readonly stream: 'stdout' | 'stderr'; readonly bytes: string }
  | { readonly type: 'exit'; readonly code: number }
