import type { HttpResponse } from '../../../../net/network'

export interface Transfer {
  readonly response: HttpResponse
  readonly address: string
  /** Whether an earlier transfer opened the connection. */
  readonly isReused?: boolean
  /** Whether the connection stays open. */
  readonly isKept?: boolean
}

/** A failure of curl: its exit code and its error message. */
export interface CurlError {
  readonly code: number
  readonly text: string
  readonly isRefused?: boolean
}
