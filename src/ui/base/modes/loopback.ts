const LOOPBACK = /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|\[::1\]|\[::ffff:7f\w\w:\w+\])$/
/** Browsers connect to loopback when a URL has the unspecified address. */
const UNSPECIFIED = ['0.0.0.0', '[::]']

/** Whether a URL's `hostname` leads each user to their own computer. */
export function isLoopback(hostname: string): boolean {
  return LOOPBACK.test(hostname) || UNSPECIFIED.includes(hostname)
}
