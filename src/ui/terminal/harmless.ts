import type { IFunctionIdentifier, Terminal } from '@xterm/xterm'

/** Commands that would make the terminal type an answer: whoever prints them must not type. */
const questions: readonly IFunctionIdentifier[] = [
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
/** Title, colors, links and clipboard: none of them is for what runs in a cluster. */
const pageCommands = [0, 1, 2, 4, 8, 10, 11, 12, 52, 104, 110, 111, 112]
/** Done as often as they say: to scroll, to move, to repeat a letter. */
const repeated = [...'LMSTIZb']
const timesMax = 1000
/** Mouse, focus and pasted text would be typed in another way, or not reach the line at all. */
const inputModes = new Set([9, 1000, 1001, 1002, 1003, 1004, 1005, 1006, 1015, 1016, 2004])

/** Lets whatever a program, a log or a file prints only be looked at: it can't act on the page. */
export function makeHarmless({ parser }: Pick<Terminal, 'parser'>): void {
  const ignore = () => true
  for (const question of questions) parser.registerCsiHandler(question, ignore)
  for (const command of pageCommands) parser.registerOscHandler(command, ignore)
  parser.registerDcsHandler({ intermediates: '$', final: 'q' }, ignore)
  for (const final of repeated) {
    parser.registerCsiHandler({ final }, ([times]) => Number(times) > timesMax)
  }
  parser.registerCsiHandler({ prefix: '?', final: 'h' }, (modes) =>
    modes.some((mode) => inputModes.has(Number(mode))),
  )
}
