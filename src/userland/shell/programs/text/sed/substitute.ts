import type { Bytes } from '../../../../files/bytes'
import type { Expression, Match } from '../../../../regex/expression'
import type { ReplacementPiece, Substitution } from './command'

/** Applies sed's `s` command to a string. Returns undefined if nothing was replaced. */
export function substitute(
  text: Bytes,
  { pieces, number, isGlobal }: Pick<Substitution, 'pieces' | 'number' | 'isGlobal'>,
  expression: Expression,
): Bytes | undefined {
  let changed = ''
  let copied = 0
  let from = 0
  let count = 0
  let lastEnd = -1
  let isChanged = false
  while (from <= text.length) {
    const match = expression.search(text, from)
    if (!match) break
    const [begin, end] = match as unknown as readonly [number, number]
    const isEmpty = begin === end
    // Skip an empty match at the position where the previous match ended.
    if (!(isEmpty && begin === lastEnd) && ++count >= number) {
      changed += text.slice(copied, begin) + replaced(text, pieces, match)
      copied = end
      isChanged = true
      if (!isGlobal) break
    }
    lastEnd = end
    from = isEmpty ? end + 1 : end
  }
  return isChanged ? changed + text.slice(copied) : undefined
}

function replaced(text: Bytes, pieces: readonly ReplacementPiece[], match: Match): Bytes {
  let result = ''
  let lasting: 'U' | 'L' | undefined
  let once: 'u' | 'l' | undefined
  for (const piece of pieces) {
    if (typeof piece === 'object') {
      if (piece.to === 'u' || piece.to === 'l') once = piece.to
      else lasting = piece.to === 'E' ? undefined : piece.to
      continue
    }
    const begin = typeof piece === 'number' ? (match[piece * 2] ?? -1) : 0
    let part =
      typeof piece === 'string' ? piece : begin < 0 ? '' : text.slice(begin, match[piece * 2 + 1])
    if (lasting) part = inCase(part, lasting)
    if (once && part !== '') {
      part = inCase(part.slice(0, 1), once) + part.slice(1)
      once = undefined
    }
    result += part
  }
  return result
}

/** Converts the case of ASCII letters only, because the string holds bytes. */
function inCase(part: Bytes, to: 'U' | 'L' | 'u' | 'l'): Bytes {
  return to.toUpperCase() === 'U'
    ? part.replace(/[a-z]+/g, (letters) => letters.toUpperCase())
    : part.replace(/[A-Z]+/g, (letters) => letters.toLowerCase())
}
