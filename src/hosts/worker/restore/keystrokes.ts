// Reassembles words from keystrokes. Over ssh and `kubectl exec -it`, each key is a separate input.
import type { RunInput, UntimedInput } from '#engine/lab/runs/run'
import { familyOf, tokensOf } from './counterparts'

const backspace = '\x7f'

/**
 * Joins the keystrokes that spell a generated name or another drawn value into one input, so that a
 * replay can replace it.
 */
export function joinTypedNames(inputs: readonly RunInput[]): readonly RunInput[] {
  const joined: RunInput[] = []
  let keys: RunInput[] = []
  for (const [index, input] of inputs.entries()) {
    keys.push(input)
    if (areOneWord(input, inputs[index + 1])) continue
    const bytes = spell(keys)
    if (bytes && 'said' in input && (input.drawn || tokensOf(bytes).some(familyOf))) {
      joined.push({ ...input, said: { ...input.said, type: 'bytes', channel: 0, bytes } })
    } else {
      // The start of a word may look like another value, as `worker-1` does in `worker-12`.
      for (const key of keys) joined.push(key === input ? key : { ...key, drawn: undefined })
    }
    keys = []
  }
  return joined
}

/** The word that a keystroke ends, after the `earlier` inputs. Undefined for any other input. */
export function wordEndedBy(
  action: UntimedInput,
  earlier: readonly RunInput[],
): string | undefined {
  if (keysOf(action) === undefined) return undefined
  const start = earlier.findLastIndex((input) => !areOneWord(action, input)) + 1
  return spell([...earlier.slice(start), action])
}

/** Applies Backspace within a word. A Backspace that deletes text before the word stays. */
function spell(keys: readonly UntimedInput[]): string {
  const word: string[] = []
  for (const key of keys.map(keysOf).join('')) {
    if (key === backspace && (word.at(-1) ?? backspace) !== backspace) word.pop()
    else word.push(key)
  }
  return word.join('')
}

function areOneWord(a: UntimedInput, b: UntimedInput | undefined): boolean {
  if (!b || !('said' in a && 'said' in b) || a.connection !== b.connection) return false
  return keysOf(a) !== undefined && keysOf(b) !== undefined
}

/**
 * Returns the characters that a terminal input sends to stdin. Undefined unless each is Backspace,
 * or valid in a name or an address.
 */
function keysOf(input: UntimedInput): string | undefined {
  if (!('said' in input) || input.said.type !== 'bytes' || input.said.channel !== 0)
    return undefined
  return /^[a-z0-9.\x7f-]+$/.test(input.said.bytes) ? input.said.bytes : undefined
}
