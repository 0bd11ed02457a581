/**
 * Ends a command from any depth, like a fatal error in a real command-line tool. This is the only
 * place in the engine where an expected error is thrown. `runKubectl` catches it, prints the
 * message and exits with `code`.
 */
export class CliFailure extends Error {
  readonly code: number

  constructor(text: string, code = 1) {
    super(text)
    this.code = code
  }
}
