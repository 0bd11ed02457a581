import type { Bytes } from '../../../../../std/bytes'
import type { Expression, Match } from '../../../../../std/regex/expression'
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
    const [start, end] = match as unknown as readonly [number, number]
    const isEmpty = start === end
    // Skip an empty match at the position where the previous match ended.
    if (!(isEmpty && start === lastEnd) && ++count >= number) {
      changed += text.slice(copied, start) + expandReplacement(text, pieces, match)
      copied = end
      isChanged = true
      if (!isGlobal) break
    }
    lastEnd = end
    from = isEmpty ? end + 1 : end
  }
  return isChanged ? changed + text.slice(copied) : undefined
}

function expandReplacement(text: Bytes, pieces: readonly ReplacementPiece[], match: Match): Bytes {
  let result = ''
  let caseMode: 'U' | 'L' | undefined
  let nextCharacterCase: 'u' | 'l' | undefined
  for (const piece of pieces) {
    if (typeof piece === 'object') {
      if (piece.to === 'u' || piece.to === 'l') nextCharacterCase = piece.to
      else caseMode = piece.to === 'E' ? undefined : piece.to
      continue
    }
    const start = typeof piece === 'number' ? (match[piece * 2] ?? -1) : 0
    let part =
      typeof piece === 'string' ? piece : start < 0 ? '' : text.slice(start, match[piece * 2 + 1])
    if (caseMode) part = convertCase(part, caseMode)
    if (nextCharacterCase && part !== '') {
      part = convertCase(part.slice(0, 1), nextCharacterCase) + part.slice(1)
      nextCharacterCase = undefined
    }
    result += part
  }
  return result
}

/** Converts the case of ASCII letters only, because the string holds bytes. */
function convertCase(part: Bytes, to: 'U' | 'L' | 'u' | 'l'): Bytes {
  return to.toUpperCase() === 'U'
    ? part.replace(/[a-z]+/g, (letters) => letters.toUpperCase())
    : part.replace(/[A-Z]+/g, (letters) => letters.toLowerCase())
}
