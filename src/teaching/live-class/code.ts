// A class's code, which students may have to type from the projector.

/** Crockford's base 32, which leaves out letters that look like digits. */
const ALPHABET = '0123456789abcdefghjkmnpqrstvwxyz'

/** Five bits for each character make 40. */
export const CODE_LENGTH = 8

/** Returns one character for each byte, from five of its bits. */
export const toCode = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => ALPHABET[byte % ALPHABET.length]).join('')

/** Corrects letter case, separators, and letters that were mistaken for digits. */
export const normalizeCode = (typed: string): string =>
  typed
    .toLowerCase()
    .replace(/%[\da-f]{2}|[^\da-z]/g, '')
    .replaceAll('o', '0')
    .replace(/[il]/g, '1')
    .slice(0, 2 * CODE_LENGTH)

export const randomCode = (length: number): string =>
  toCode(crypto.getRandomValues(new Uint8Array(length)))
