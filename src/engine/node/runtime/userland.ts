import { findImage } from '../../userland/images/catalogue'
import { ImageFallback } from '../../userland/images/fallback'
import { standInImage } from '../../userland/images/stand-in'
import {
  type CompletionContext,
  completionContextOf,
} from '../../userland/shell/language/typing/completion-context'
import { latestShell } from '../../userland/shell/language/typing/interactive'
import type { Computer } from '../../userland/shell/process'
import { findProgram } from './programs'

/**
 * Returns the tab-completion context at the end of a line in a container's newest shell. Undefined
 * if no shell is open.
 */
function completeLine(computer: Computer, line: string): CompletionContext | undefined {
  const shell = latestShell(computer)
  return shell && completionContextOf(shell, line)
}

/**
 * The images, programs and shell that containers run. The runtime imports only the type and receives
 * the value, because the control plane's containers start before this module is loaded.
 */
export const userland = { findImage, findProgram, completeLine, ImageFallback, standInImage }

export type Userland = typeof userland
