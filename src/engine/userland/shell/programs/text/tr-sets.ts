import { bytesOf } from '../../../../std/bytes'
import { characterClasses } from '../../../../std/regex/bracket'
import { controlEscapes } from '../shell/escapes'

/** Thrown for an invalid `tr` set. The message is printed to the user. */
export class InvalidSetError extends Error {}

/**
 * Expands a `tr` set such as `a-z\n[:digit:][x*3]` to its bytes. `[x*]` repeats until the set has
 * `length` bytes.
 */
export function expandSet(text: string, length: number): string[] {
  const found: string[] = []
  let rest = bytesOf(text)
  let filling: { at: number; byte: string } | undefined
  while (rest !== '') {
    const [all = '', name] = /^\[:([a-z]+):\]/.exec(rest) ?? []
    if (name) {
      const isInClass = characterClasses.get(name)
      if (!isInClass) throw new InvalidSetError(`invalid character class '${name}'`)
      for (let code = 0; code < 128; code++)
        if (isInClass(code)) found.push(String.fromCharCode(code))
      rest = rest.slice(all.length)
      continue
    }
    const [equivalence = '', equal] = /^\[=(.)=\]/s.exec(rest) ?? []
    if (equal) {
      found.push(equal)
      rest = rest.slice(equivalence.length)
      continue
    }
    const [repeated = '', repeatedText = '', times = ''] = /^\[(\\?.)\*(\d*)\]/s.exec(rest) ?? []
    if (repeated) {
      const { byte } = readByte(repeatedText)
      if (Number(times) === 0) filling = { at: found.length, byte }
      const count = Number.parseInt(times || '0', times.startsWith('0') ? 8 : 10)
      for (let i = 0; i < Math.min(count, repeatsMax); i++) found.push(byte)
      rest = rest.slice(repeated.length)
      continue
    }
    const first = readByte(rest)
    rest = rest.slice(first.width)
    if (rest[0] !== '-' || rest.length < 2) {
      found.push(first.byte)
      continue
    }
    const last = readByte(rest.slice(1))
    const [from, to] = [first.byte.charCodeAt(0), last.byte.charCodeAt(0)]
    if (to < from) {
      const range = `${first.byte}-${last.byte}`
      throw new InvalidSetError(
        `range-endpoints of '${range}' are in reverse collating sequence order`,
      )
    }
    for (let code = from; code <= to; code++) found.push(String.fromCharCode(code))
    rest = rest.slice(1 + last.width)
  }
  if (filling) {
    const missing = new Array(Math.max(0, length - found.length)).fill(filling.byte)
    found.splice(filling.at, 0, ...missing)
  }
  return found
}

const repeatsMax = 256

function readByte(text: string): { byte: string; width: number } {
  if (text[0] !== '\\' || text.length < 2) return { byte: text[0] ?? '', width: 1 }
  const [octal] = /^[0-3]?[0-7]{1,2}/.exec(text.slice(1)) ?? []
  if (octal) {
    return { byte: String.fromCharCode(Number.parseInt(octal, 8)), width: 1 + octal.length }
  }
  const letter = text[1] as string
  return { byte: controlEscapes[letter] ?? letter, width: 2 }
}
