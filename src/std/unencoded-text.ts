// Tells text that was written where base64 belongs from base64 of text, and from base64 of a key.
import { decodeBase64, invalidBase64Offset } from './base64'
import { type Bytes, textOf } from './bytes'

/** Whether bytes are UTF-8 without control characters, apart from tabs and line breaks. */
export const isText = (bytes: Bytes): boolean => !/\ufffd|[^\P{Cc}\t\n\r]/u.test(textOf(bytes))

/**
 * Whether a value that should be base64 is plain text. That includes words that happen to be valid
 * base64, such as `password`. It excludes binary keys, whose base64 mixes upper and lower case.
 */
export function isUnencodedText(value: string): boolean {
  if (invalidBase64Offset(value) >= 0) return true
  const withoutInitials = value.replace(/^[A-Z]|[A-Z](?=[a-z]{3})/g, '')
  const isWords = /^([a-z\d]+|[A-Z\d]+)$/.test(withoutInitials)
  return isWords && !isText(decodeBase64(value))
}
