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
export function decodeText(buffer: ArrayBuffer): DecodedText | DecodeFailure {
  const bytes = new Uint8Array(buffer)
  const utf16 = detectUtf16(bytes)
  if (utf16) return toDecodedText(new TextDecoder(utf16).decode(bytes), 'UTF-16')
  const text = new TextDecoder().decode(bytes)
  if (!text.includes('\ufffd')) return toDecodedText(text)
  const latin = new TextDecoder('windows-1252').decode(bytes)
  return isLikelyWindows1252(text, latin) ? toDecodedText(latin, 'Windows-1252') : UNKNOWN_ENCODING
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
