// The exceptions with which the shell leaves commands early.

/** Thrown to exit the shell. */
export class Leave {
  readonly code: number
  constructor(code: number) {
    this.code = code
  }
}

/** Thrown by `break` and `continue`. */
export class LeaveLoop {
  readonly kind: 'break' | 'continue'
  levels: number
  constructor(kind: 'break' | 'continue', levels: number) {
    this.kind = kind
    this.levels = levels
  }
}

/** Thrown by `return`. */
export class LeaveFunction {
  readonly code: number
  constructor(code: number) {
    this.code = code
  }
}

/** Thrown to end a builtin or a `[[ … ]]` command with an exit code. The shell continues. */
export class Failed {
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
export class Fault {
  readonly text: string
  readonly code: number
  /** Whether bash continues a script with its next line after the error. */
  readonly isMild: boolean
  /** The builtin to name in the error message. Undefined if the error is the shell's own. */
  readonly builtin: string | undefined
  /**
   * The message's prefix, with the script name and line number. Recorded where the error happened,
   * before the stack unwinds; undefined until then.
   */
  speaker: string | undefined
  constructor(text: string, code: number, isMild = false, builtin?: string) {
    this.text = text
    this.code = code
    this.isMild = isMild
    this.builtin = builtin
  }
}
