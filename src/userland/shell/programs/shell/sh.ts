import { runShell } from '../../language/start'
import type { Program } from '../../process'

/** `/bin/sh`: dash if the binary is marked as GNU, as on Debian, and otherwise busybox's ash. */
export const sh: Program = (process) => runShell(process, process.style === 'gnu' ? 'dash' : 'ash')

export const bash: Program = (process) => runShell(process, 'bash')

export const ash: Program = (process) => runShell(process, 'ash')

export const dash: Program = (process) => runShell(process, 'dash')
