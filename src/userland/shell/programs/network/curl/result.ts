import type { HttpResponse } from '../../../../net/network'

export interface Transfer {
  readonly response: HttpResponse
  readonly address: string
}

/** A failure of curl: its exit code and its error message. */
export interface CurlError {
  readonly code: number
  readonly text: string
  readonly isRefused?: boolean
}
