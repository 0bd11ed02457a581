import { runShell } from '../../language/start'
import type { Program } from '../../process'

/**
 * `/bin/sh`: dash if the binary is marked as GNU, as on Debian, and otherwise busybox's ash. An image
 * of an unknown distribution gets ash, which accepts more.
 */
export const sh: Program = (process) => {
  const isDash = process.style === 'gnu' && process.computer.fallback?.isShellKnown !== false
  return runShell(process, isDash ? 'dash' : 'ash')
}

export const bash: Program = (process) => runShell(process, 'bash')

export const ash: Program = (process) => runShell(process, 'ash')

export const dash: Program = (process) => runShell(process, 'dash')
