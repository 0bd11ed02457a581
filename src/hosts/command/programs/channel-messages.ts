import type { Status } from '#engine/api/generated/meta-v1'
import type { ApiResponse } from '#engine/client/request'

/**
 * Formats a program's exit status for the error channel. Protocols v4 and v5 send the `Status` as
 * JSON. Older protocols send only the error message, and nothing on success.
 */
export function formatExitStatus({ body }: ApiResponse, protocol: string): string {
  const status = body as Status
  if (/^v[45]\./.test(protocol)) return JSON.stringify(status)
  return status.status === 'Success' ? '' : (status.message ?? '')
}

interface TerminalSize {
  readonly Width?: unknown
  readonly Height?: unknown
}

/** Whether a value fits a `uint16`, the type of both fields of client-go's `TerminalSize`. */
const isUint16 = (value: unknown) => typeof value === 'number' && value === (value & 0xff_ff)

/**
 * Parses a terminal resize message, such as `{"Width":80,"Height":24}`. Returns undefined if it is
 * malformed.
 */
export function parseResize(bytes: Buffer) {
  try {
    const { Width: columns, Height: rows } = JSON.parse(bytes.toString('utf8')) as TerminalSize
    const isSize = isUint16(columns) && isUint16(rows)
    return isSize ? ({ type: 'resize', columns, rows } as ResizeInput) : undefined
  } catch {
    return undefined
  }
}

interface ResizeInput {
  readonly type: 'resize'
  readonly columns: number
  readonly rows: number
}
