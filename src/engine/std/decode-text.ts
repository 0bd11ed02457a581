// The decoder for every text file that users bring, in the page and in the command.
import { fromByteArray } from './bytes'

/** Browsers and Node both have this class, but this directory compiles without their types. */
declare const TextDecoder: new (
  encoding: string,
  options?: { fatal: boolean },
) => { decode(bytes: Uint8Array): string }

/** A file's decoded text. `encoding` is undefined for UTF-8. */
export interface DecodedText {
  readonly text: string
  readonly encoding?: 'UTF-16' | 'Windows-1252'
}

/** The reason why a file can't be decoded reliably as text. */
export interface DecodeFailure {
  readonly reason: string
}

const BINARY_FILE: DecodeFailure = { reason: "it isn't a text file" }
const UNKNOWN_ENCODING: DecodeFailure = {
  reason: 'its encoding is unclear. Save it as UTF-8 and try again',
}

/**
 * Decodes a file as UTF-16, UTF-8 or Windows-1252, going by its byte order mark or else by
 * heuristics.
 */
export function decodeText(content: ArrayBuffer | Uint8Array): DecodedText | DecodeFailure {
  const bytes = content instanceof Uint8Array ? content : new Uint8Array(content)
  const utf16 = detectUtf16(bytes)
  const text = new TextDecoder(utf16 ?? 'utf-8').decode(bytes)
  if (utf16) return toDecodedText(text, 'UTF-16')
  if (text.includes('\0')) return BINARY_FILE
  if (!text.includes('\ufffd') || isUtf8(bytes)) return toDecodedText(text)
  const latin = decodeWindows1252(bytes)
  return isLikelyWindows1252(text, latin) ? toDecodedText(latin, 'Windows-1252') : UNKNOWN_ENCODING
}

/** Decodes the start of a file, which may end inside a character. Only its ASCII is reliable. */
export function decodeHead(content: ArrayBuffer): string {
  const bytes = new Uint8Array(content)
  return new TextDecoder(detectUtf16(bytes) ?? 'utf-8').decode(bytes)
}

/**
 * Returns a warning if the encoding is a guess, since other code pages can pass for Windows-1252.
 * Undefined for Unicode.
 */
export function encodingWarning(name: string, { text, encoding }: DecodedText): string | undefined {
  if (encoding !== 'Windows-1252') return undefined
  const [sample] = /\w{0,20}[\u0080-\uffff]\w{0,20}/.exec(text) ?? []
  return `${name} was read as Windows-1252. If "${sample}" is wrong, save it as UTF-8.`
}

/** Valid UTF-8 can contain U+FFFD itself, so that character doesn't prove another encoding. */
function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes)
    return true
  } catch {
    return false
  }
}

/** The bytes 0x80 to 0x9f. The `TextDecoder` of some Node releases decodes them as Latin-1. */
const WINDOWS_1252_EXTRAS = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ'

function decodeWindows1252(bytes: Uint8Array): string {
  const decode = (byte: string) => WINDOWS_1252_EXTRAS.charAt(byte.charCodeAt(0) - 0x80)
  return fromByteArray(bytes).replace(/[\x80-\x9f]/g, decode)
}

/**
 * Whether invalid UTF-8 is plausibly Windows-1252. Other code pages and corrupted UTF-8 also decode
 * as Windows-1252, but to garbage, so runs of accented letters and valid multi-byte UTF-8
 * characters rule it out.
 */
function isLikelyWindows1252(asUtf8: string, latin: string): boolean {
  const hasOtherLetters = /[\u0080-\ufffc]/.test(asUtf8)
  return !hasOtherLetters && !/[\u0080-\u009f]|[\u00c0-\u00ff]{3}/.test(latin)
}

const SAMPLE_BYTES = 4096
/**
 * The share of 16-bit units with a zero byte above which a file without a BOM counts as UTF-16.
 * Latin letters have a zero byte; symbols and other scripts don't.
 */
const ZERO_BYTE_RATIO_MIN = 0.3

function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be'
  const zeros = [0, 0]
  const sample = bytes.subarray(0, SAMPLE_BYTES)
  for (const [index, byte] of sample.entries()) if (byte === 0) zeros[index % 2]! += 1
  const [even, odd] = zeros.map((count) => count / (sample.length / 2))
  if (odd! > ZERO_BYTE_RATIO_MIN && even! < ZERO_BYTE_RATIO_MIN / 10) return 'utf-16le'
  if (even! > ZERO_BYTE_RATIO_MIN && odd! < ZERO_BYTE_RATIO_MIN / 10) return 'utf-16be'
  return undefined
}

function toDecodedText(
  text: string,
  encoding?: DecodedText['encoding'],
): DecodedText | DecodeFailure {
  if (text.includes('\0')) return BINARY_FILE
  // Classic Mac OS ends lines with a lone CR, which the YAML tools don't treat as a line break.
  return { text: text.replace(/\r(?!\n)/g, '\n'), encoding }
}
