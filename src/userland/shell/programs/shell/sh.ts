import { runShell } from '../../language/start'
import type { Program } from '../../process'

/** Busybox's shell, or Debian's, by whose file it is. */
export const sh: Program = (process) => runShell(process, process.style === 'gnu' ? 'dash' : 'ash')

export const bash: Program = (process) => runShell(process, 'bash')

export const ash: Program = (process) => runShell(process, 'ash')

export const dash: Program = (process) => runShell(process, 'dash')
