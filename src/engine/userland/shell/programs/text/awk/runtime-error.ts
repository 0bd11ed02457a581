/** A fatal error while an awk program runs. `message` is in mawk's wording. */
export class AwkRuntimeError extends Error {
  readonly busyboxMessage: string

  /**
   * `busyboxMessage` is the error as busybox's awk words it, without the `cmd. line:1:` prefix,
   * which the constructor adds.
   */
  constructor(message: string, busyboxMessage = message) {
    super(message)
    this.busyboxMessage = /^can't open/.test(busyboxMessage)
      ? busyboxMessage
      : `cmd. line:1: ${busyboxMessage}`
  }
}
