/** The Linux numbers of the commonly used signals. */
export const signalNumbers = {
  HUP: 1,
  INT: 2,
  QUIT: 3,
  ILL: 4,
  TRAP: 5,
  ABRT: 6,
  BUS: 7,
  FPE: 8,
  KILL: 9,
  USR1: 10,
  SEGV: 11,
  USR2: 12,
  PIPE: 13,
  ALRM: 14,
  TERM: 15,
  CHLD: 17,
  CONT: 18,
  STOP: 19,
  TSTP: 20,
  TTIN: 21,
  TTOU: 22,
  URG: 23,
  WINCH: 28,
} as const

export type Signal = keyof typeof signalNumbers

/** The signals that a process ignores by default. */
export const ignoredByDefault: ReadonlySet<Signal> = new Set(['CHLD', 'CONT', 'URG', 'WINCH'])

/** Parses a signal given as `TERM`, `SIGTERM`, `term` or `15`. Undefined if it is unknown. */
export function signalNamed(text: string): Signal | undefined {
  const name = text.toUpperCase().replace(/^SIG/, '')
  const names = Object.keys(signalNumbers) as Signal[]
  return names.find((signal) => signal === name || String(signalNumbers[signal]) === name)
}
