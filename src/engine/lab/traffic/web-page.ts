// What the simulated browser has received from a pod. All of it is untrusted.
import type { Bytes } from '../../std/bytes'

export interface WebResource {
  readonly url: string
  /** The `Content-Type` header. Empty if the server sent none. */
  readonly contentType: string
  readonly body: Bytes
}

export interface WebPage extends WebResource {
  /** The styles and pictures that loaded, each under the URL that was requested. */
  readonly resources: readonly WebResource[]
}

/** A typed address, a link or a submitted form. */
export interface Navigation {
  readonly url: string
  /** The fields to POST, as `application/x-www-form-urlencoded`. Undefined for a GET. */
  readonly form?: string | undefined
}

/** The most bytes of one page, with its styles and pictures. */
export const pageBytesMax = 2 * 1024 * 1024
/** The most styles and pictures that one page loads. */
export const pageResourcesMax = 100
/** Chromium and Firefox follow as many. */
export const redirectsMax = 20
