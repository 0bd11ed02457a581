import type { Status } from '../../../api/generated/meta-v1'
import type { ApiResponse } from '../../../client/request'

/** How a program ended, as the error channel tells it: older protocols have a text, and none for success. */
export function endText({ body }: ApiResponse, protocol: string): string {
  const status = body as Status
  if (/^v[45]\./.test(protocol)) return JSON.stringify(status)
  return status.status === 'Success' ? '' : (status.message ?? '')
}

interface Size {
  readonly Width?: unknown
  readonly Height?: unknown
}

/** The type of both fields in client-go's `TerminalSize`. */
const isUint16 = (value: unknown) => typeof value === 'number' && value === (value & 0xff_ff)

/** `{"Width":80,"Height":24}`; undefined for anything else. */
export function resizeIn(bytes: Buffer) {
  try {
    const { Width: columns, Height: rows } = JSON.parse(bytes.toString('utf8')) as Size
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
