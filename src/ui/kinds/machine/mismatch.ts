import { clockText } from '../../base/time'
import type { Mismatch } from '../kind'
import { type MachineView, resetWord } from './state'

const READY_WORDS: { readonly [ready in MachineView['ready']]: string } = {
  True: 'is Ready',
  False: 'is NotReady',
  Unknown: 'is NotReady because no heartbeat arrives',
  missing: "doesn't exist",
}

/**
 * Returns the mismatch between a Node and its machine, or undefined if they agree. `since` is the
 * time of the last power change, in virtual microseconds.
 */
export function machineMismatch(
  id: string,
  { physical, ready, disagreement }: MachineView,
  since: number,
): Mismatch | undefined {
  if (!disagreement || physical === 'unknown') return undefined
  const actual: { readonly [state in typeof physical]: string } = {
    on:
      disagreement.word === resetWord
        ? `${id} was reset, so no pod runs on it.`
        : `${id} is on, and its containers run.`,
    booting: `${id} is booting.`,
    'shutting-down': `${id} is shutting down.`,
    off: `${id} has been off since ${clockText(since, 0)}, so nothing runs on it.`,
    'cut-off': `${id} is cut off from the network, but its containers still run.`,
  }
  return { reported: `Node ${id} ${READY_WORDS[ready]}.`, actual: actual[physical] }
}
