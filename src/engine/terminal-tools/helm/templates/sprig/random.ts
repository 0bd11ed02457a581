// Sprig's random strings and salted hashes. They follow from the run's seed, so they aren't secret.
import { encodeBase64 as encodeSalt, hashSync } from 'bcryptjs'
import { encodeBase64 } from '../../../../std/base64'
import { type Bytes, fromByteArray, toByteArray } from '../../../../std/bytes'
import { spend, spendOnCharacters } from '../../../../std/go-template/limits'
import { type Functions, func } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import { Int } from '../../../../std/go-template/values'

/** Returns a random integer below `bound`. */
export type RandomBelow = (bound: number) => number

const allBytes = fromByteArray(Array.from({ length: 256 }, (_, code) => code))
const bcryptSteps = 1_500_000

export function randomFunctions(random: RandomBelow): Functions {
  const draw = (length: number, alphabet = allBytes): Bytes => {
    spend(length * 4)
    return Array.from({ length }, () => alphabet[random(alphabet.length)]).join('')
  }
  const generator = (excluded: RegExp) => {
    const alphabet = allBytes.replace(excluded, '')
    return func('int', (length) => draw(length, alphabet))
  }
  const bcrypt = (password: string) => {
    spend(bcryptSteps)
    return hashSync(password, `$2a$10$${encodeSalt(toByteArray(draw(16)), 16)}`)
  }
  return {
    randAlphaNum: generator(/[^A-Za-z\d]/g),
    randAlpha: generator(/[^A-Za-z]/g),
    randNumeric: generator(/\D/g),
    randAscii: generator(/[^ -~]/g),
    randBytes: func('int', (length) => encodeBase64(draw(length))),
    randInt: func('int int', (min, max) =>
      max > min ? new Int(min + random(max - min)) : fail('invalid argument to Intn'),
    ),
    uuidv4: func('', () => {
      const hex = (length: number) => draw(length, '0123456789abcdef')
      return `${hex(8)}-${hex(4)}-4${hex(3)}-${draw(1, '89ab')}${hex(3)}-${hex(12)}`
    }),
    shuffle: func('string', (text) => {
      spendOnCharacters(text.length)
      const chars: string[] = []
      for (const char of text) {
        const index = random(chars.length + 1)
        chars.push(chars[index] ?? char)
        chars[index] = char
      }
      return chars.join('')
    }),
    bcrypt: func('string', bcrypt),
    htpasswd: func('string string', (user, password) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${bcrypt(password)}`,
    ),
  }
}
