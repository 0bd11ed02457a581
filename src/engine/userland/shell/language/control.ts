// The exceptions that implement shell control flow, such as `exit`, `return` and `break`, and shell
// errors.

/** Thrown to exit the shell. */
export class ShellExit {
  readonly code: number
  constructor(code: number) {
    this.code = code
  }
}

/** Thrown by `break` and `continue`. */
export class LoopControl {
  readonly kind: 'break' | 'continue'
  levels: number
  constructor(kind: 'break' | 'continue', levels: number) {
    this.kind = kind
    this.levels = levels
  }
}

/** Thrown by `return`. */
export class FunctionReturn {
  readonly code: number
  constructor(code: number) {
    this.code = code
  }
}

/** Thrown to end a builtin or a `[[ … ]]` command with an exit code. The shell continues. */
export class CommandFailure {
  readonly code: number
  constructor(code: number) {
    this.code = code
  }
}

/** Thrown on Ctrl+C in an interactive shell, to return to the prompt. */
export class Interrupted {}

/**
 * An error of the shell, such as a bad substitution. It ends a script, and returns an interactive
 * shell to the prompt.
 */
export class ShellError {
  readonly text: string
  readonly code: number
  /** Whether bash continues a script with its next line after the error. */
  readonly isRecoverable: boolean
  /** The builtin to name in the error message. Undefined if the error is the shell's own. */
  readonly builtin: string | undefined
  /**
   * The shell error's prefix, with the script name and line number. It is recorded where the error
   * happened, before the stack unwinds, and is undefined until then.
   */
  prefix: string | undefined
  constructor(text: string, code: number, isRecoverable = false, builtin?: string) {
    this.text = text
    this.code = code
    this.isRecoverable = isRecoverable
    this.builtin = builtin
  }
}
