// Records what each line of a lesson's script printed, for presenter mode and small windows.

import { plainOutput } from '../commands/shell/plain-output'
import type { Page } from '../session/owners/page'
import { pageStore } from '../session/owners/stores'

/** Only the end of a longer output is kept. The terminal has all of it. */
const OUTPUT_CHARACTERS_MAX = 4000

/** The latest output of each command in the open step, keyed by its line in the lesson's file. */
export const commandOutputsStore = pageStore<{ readonly [line: number]: string }>(() => ({}))

/** Returns a listener that records the output of the command at a line of the lesson's file. */
export function outputRecorder(
  page: Page,
  command: string,
  line: number,
): (bytes: Uint8Array) => void {
  const decoder = new TextDecoder()
  let raw = ''
  const publish = () => commandOutputsStore(page).setState({ [line]: plainOutput(raw, command) })
  publish()
  return (bytes) => {
    raw += decoder.decode(bytes, { stream: true })
    if (raw.length > OUTPUT_CHARACTERS_MAX) raw = `…${raw.slice(-OUTPUT_CHARACTERS_MAX)}`
    publish()
  }
}
