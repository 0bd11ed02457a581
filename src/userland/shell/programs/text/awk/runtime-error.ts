/** A fatal error while an awk program runs. `message` is in mawk's wording. */
export class AwkRuntimeError extends Error {
  readonly busyboxMessage: string

  /**
   * `busyboxMessage` is busybox's wording without the line prefix. The prefix always names line 1.
   */
  constructor(message: string, busyboxMessage = message) {
    super(message)
    this.busyboxMessage = /^can't open/.test(busyboxMessage)
      ? busyboxMessage
      : `cmd. line:1: ${busyboxMessage}`
  }
}
