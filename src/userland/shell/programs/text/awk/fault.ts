/** A fatal error while an awk program runs. `message` is in mawk's wording. */
export class AwkFault extends Error {
  readonly busybox: string

  /**
   * `busyboxMessage` is busybox's wording without the line prefix. The prefix always names line 1.
   */
  constructor(message: string, busybox = message) {
    super(message)
    this.busybox = /^can't open/.test(busybox) ? busybox : `cmd. line:1: ${busybox}`
  }
}
