/** What cannot go on. */
export class AwkFault extends Error {
  readonly busybox: string

  /** `busybox` without the line, which it always takes for the first. */
  constructor(message: string, busybox = message) {
    super(message)
    this.busybox = /^can't open/.test(busybox) ? busybox : `cmd. line:1: ${busybox}`
  }
}
