// The commands and the state of the web browser on the user's computer.
import type { Micros } from '../../sim/time'
import type { LostForward } from './port-forward'
import type { Navigation } from './web-page'

export const browserButtons = [
  'back',
  'reload',
  'keepReloading',
  'stopReloading',
  'acceptCertificate',
  'close',
] as const
export type BrowserButton = (typeof browserButtons)[number]

export type BrowserCommand =
  /** A `USER:PASSWORD@` in the URL signs in to its server. */
  | ({ readonly type: 'openPage' } & Navigation)
  | { readonly type: 'pressBrowser'; readonly button: BrowserButton }

export interface BrowserState {
  readonly url: string
  /** The number of `openPage` commands so far. */
  readonly openCount: number
  readonly isLoading: boolean
  readonly canGoBack: boolean
  readonly keepsReloading: boolean
  /** The latest loads of this URL that have ended, oldest first. */
  readonly loads: readonly PageLoad[]
  /** Counts all failed loads of this URL. `at` is when the latest ended. Undefined if none has failed. */
  readonly failures?: { readonly count: number; readonly latest: PageLoad; readonly at: Micros }
}

/** The errors that Chromium shows instead of a page. */
export type BrowserError =
  | 'ERR_ADDRESS_UNREACHABLE'
  | 'ERR_BAD_SSL_CLIENT_AUTH_CERT'
  | 'ERR_CERT_AUTHORITY_INVALID'
  | 'ERR_CONNECTION_REFUSED'
  | 'ERR_CONNECTION_RESET'
  | 'ERR_CONNECTION_TIMED_OUT'
  | 'ERR_FILE_TOO_BIG'
  | 'ERR_INVALID_URL'
  | 'ERR_NAME_NOT_RESOLVED'
  | 'ERR_SSL_PROTOCOL_ERROR'
  | 'ERR_TIMED_OUT'
  | 'ERR_TOO_MANY_REDIRECTS'

export interface PageLoad {
  readonly id: number
  readonly status: number | BrowserError
  /** Undefined unless a pod responded. */
  readonly responder?: Responder | undefined
  /** The connection test's cause of a failure, and its advice. A real browser shows neither. */
  readonly cause?: string | undefined
  /** Undefined unless the load failed because its `port-forward` had ended. */
  readonly lostForward?: LostForward | undefined
  /** The certificate that the browser doesn't trust. */
  readonly certificate?: { readonly issuer: string; readonly names: readonly string[] }
  /** Whether the server asks for Basic authentication. */
  readonly needsLogin?: boolean
  /** Whether the page has more styles and pictures than the limits allow. */
  readonly isIncomplete?: boolean
}

export const hasFailed = ({ status }: PageLoad): boolean =>
  typeof status === 'string' || status >= 400

export interface Responder {
  /** As `namespace/name`. */
  readonly pod: string
  readonly node?: string | undefined
  /** The name of the pod's Deployment, StatefulSet or DaemonSet, or else its own. */
  readonly workload: string
  /** As in `kubectl rollout history`. Undefined if the workload has no revisions. */
  readonly revision?: number | undefined
}
