import fs from 'node:fs'
import { type DecodedText, decodeText } from '#engine/std/decode-text'

/** Reads a user's text file. Throws if it can't be read or decoded, with the cause as the message. */
export function readTextFile(file: string): DecodedText {
  const decoded = decodeText(fs.readFileSync(file))
  if ('reason' in decoded) throw new Error(decoded.reason)
  return decoded
}
