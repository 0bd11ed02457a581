import type { Input } from '../../../lab/run'
import { familyOf } from './counterparts'

/**
 * Joins the keystrokes that spell a generated object name into one input, so that a restore can
 * replace the name. Over ssh and `kubectl exec -it`, each keystroke is a separate input.
 */
export function joinTypedNames(inputs: readonly Input[]): readonly Input[] {
  const joined: Input[] = []
  let word: Input[] = []
  const flush = () => {
    const last = word.at(-1)
    const bytes = word.map(keysOf).join('')
    if (last && 'said' in last && familyOf(bytes)) {
      joined.push({ ...last, said: { type: 'bytes', channel: 0, bytes } })
    } else for (const input of word) joined.push(input)
    word = []
  }
  for (const input of inputs) {
    if (keysOf(input) === undefined || connectionOf(input) !== connectionOf(word[0])) flush()
    if (keysOf(input) === undefined) joined.push(input)
    else word.push(input)
  }
  flush()
  return joined
}

/**
 * Returns the characters that a terminal input sends to stdin. Undefined unless all of them are
 * valid in an object name.
 */
function keysOf(input: Input): string | undefined {
  if (!('said' in input) || input.said.type !== 'bytes' || input.said.channel !== 0)
    return undefined
  return /^[a-z0-9-]+$/.test(input.said.bytes) ? input.said.bytes : undefined
}

const connectionOf = (input: Input | undefined) =>
  input && 'connection' in input ? input.connection : undefined
