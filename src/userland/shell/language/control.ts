/** What leaves commands before their end is thrown through them. */

/** The shell ends. */
export class Leave {
  readonly code: number
  constructor(code: number) {
    this.code = code
  }
}

/** `break` and `continue`. */
export class LeaveLoop {
  readonly kind: 'break' | 'continue'
  levels: number
  constructor(kind: 'break' | 'continue', levels: number) {
    this.kind = kind
    this.levels = levels
  }
}

/** `return`. */
export class LeaveFunction {
  readonly code: number
  constructor(code: number) {
    this.code = code
  }
}

/** A builtin or a condition ends with this code, the shell goes on. */
export class Failed {
  readonly code: number
  constructor(code: number) {
    this.code = code
  }
}

/** Ctrl+C in a shell that people type into: back to the prompt. */
export class Interrupted {}

/** What cannot be done. It ends a script, and takes those who type back to the prompt. */
export class Fault {
  readonly text: string
  readonly code: number
  /** Bash goes on after some faults, with the next line. */
  readonly isMild: boolean
  /** The builtin that complains. */
  readonly builtin: string | undefined
  /** Who complains, and of which line: known where it happened. */
  speaker: string | undefined
  constructor(text: string, code: number, isMild = false, builtin?: string) {
    this.text = text
    this.code = code
    this.isMild = isMild
    this.builtin = builtin
  }
}
