import type { IFunctionIdentifier, Terminal } from '@xterm/xterm'

/**
 * The CSI queries (device attributes, status, window, mode and version reports) that a terminal
 * replies to as if the user had typed. They are ignored, so that output can't inject input.
 */
const queries: readonly IFunctionIdentifier[] = [
  { final: 'c' },
  { prefix: '>', final: 'c' },
  { prefix: '=', final: 'c' },
  { final: 'n' },
  { prefix: '?', final: 'n' },
  { final: 't' },
  { intermediates: '$', final: 'p' },

  { prefix: '?', intermediates: '$', final: 'p' },
  { prefix: '>', final: 'q' },
]
/**
 * The OSC commands for the title, colors, hyperlinks and the clipboard. Programs in the cluster may
 * use none of them.
 */
const blockedOscCommands = [0, 1, 2, 4, 8, 10, 11, 12, 52, 104, 110, 111, 112]
/**
 * The final bytes of the CSI commands that take a repeat count: to scroll, insert or delete lines,
 * tab, and repeat a character. A huge count would block the page.
 */
const repeatableCommands = [...'LMSTIZb']
const repeatCountMax = 1000
/**
 * The private modes for mouse reporting, focus reporting and bracketed paste. They would change how
 * input is encoded, or keep it from the line editor.
 */
const inputModes = new Set([9, 1000, 1001, 1002, 1003, 1004, 1005, 1006, 1015, 1016, 2004])

/**
 * Disables the escape sequences with which the output of a program, a log or a file could act on
 * the page or inject input.
 */
export function blockUnsafeSequences({ parser }: Pick<Terminal, 'parser'>): void {
  const ignore = () => true
  for (const query of queries) parser.registerCsiHandler(query, ignore)
  for (const command of blockedOscCommands) parser.registerOscHandler(command, ignore)
  parser.registerDcsHandler({ intermediates: '$', final: 'q' }, ignore)
  for (const final of repeatableCommands) {
    parser.registerCsiHandler({ final }, ([repeatCount]) => Number(repeatCount) > repeatCountMax)
  }
  parser.registerCsiHandler({ prefix: '?', final: 'h' }, (modes) =>
    modes.some((mode) => inputModes.has(Number(mode))),
  )
}
