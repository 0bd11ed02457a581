// Tells text that was written where base64 belongs from base64 of text, and from base64 of a key.
import { decodeBase64, encodeBase64, invalidBase64Offset } from './base64'
import { type Bytes, textOf } from './bytes'

/** Whether bytes are UTF-8 without control characters, apart from tabs and line breaks. */
export const isText = (bytes: Bytes): boolean => !/\ufffd|[^\P{Cc}\t\n\r]/u.test(textOf(bytes))

/**
 * Whether a value that should be base64 is plain text. That includes words that happen to be valid
 * base64, such as `password`. It excludes binary keys, whose base64 mixes upper and lower case.
 */
export function isUnencodedText(value: string): boolean {
  if (invalidBase64Offset(value) >= 0) return repairBase64(value) === undefined
  return isWords(value) && !isText(decodeBase64(value))
}

function isWords(value: string): boolean {
  const withoutInitials = value.replace(/^[A-Z]|[A-Z](?=[a-z]{3})/g, '')
  return /^([a-z\d]+|[A-Z\d]+)$/.test(withoutInitials)
}

/** A shorter value that decodes to no text is more likely a password than a binary key. */
const KEY_BYTES_MIN = 16

/**
 * Restores base64 that has lost its padding in copying, or has gained spaces. Undefined if the value
 * is valid, or is plain text.
 */
export function repairBase64(value: string): string | undefined {
  if (invalidBase64Offset(value) < 0) return undefined
  const digits = value.replace(/\s/g, '').replace(/=+$/, '')
  const bytes = decodeBase64(digits)
  const restored = encodeBase64(bytes)
  if (restored.replace(/=+$/, '') !== digits) return undefined
  const isKey = bytes.length >= KEY_BYTES_MIN && !isWords(digits)
  return isText(bytes) || isKey ? restored : undefined
}
