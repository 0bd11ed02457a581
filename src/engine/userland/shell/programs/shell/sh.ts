import { runShell } from '../../language/start'
import type { Program } from '../../process'

/** `/bin/sh`: dash if the binary is marked as GNU, as on Debian, and otherwise busybox's ash. */
export const sh: Program = (process) => (process.style === 'gnu' ? dash(process) : ash(process))

export const bash: Program = (process) => runShell(process, 'bash')

export const ash: Program = (process) => runShell(process, 'ash')

/** In an image of an unknown distribution, `sh` is ash, which accepts more than dash. */
export const dash: Program = (process) =>
  runShell(process, process.computer.fallback?.isShellKnown === false ? 'ash' : 'dash')
