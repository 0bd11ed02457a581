// Reads the zip format. fflate's own reader ignores encryption, links, checksums and wrong sizes.
import { Inflate } from 'fflate'
import { fromByteArray, textOf } from '../../std/bytes'
import { crc32 } from '../../std/crc32'
import { unreadableArchive } from './limits'

/** Deflate expands this input to 32 MB at most. */
export const inflateStepBytes = 32 * 1024
/** The last record of a zip, with the longest comment. */
const endBytesMax = 22 + 0xffff
/** The value of a 32-bit field whose real value is in a Zip64 record. */
const inZip64 = 0xffffffff
const [stored, deflated] = [0, 8]
const codePage437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\xa0'

interface ZipEntry {
  readonly name: string
  readonly size: number
  readonly isLink: boolean
  readonly isEncrypted: boolean
  readonly method: number
  readonly crc: number
  readonly packed: Uint8Array
}

/** Reads the central directory. Throws an `OpenError`. */
export function* zipEntries(zip: Uint8Array): Generator<ZipEntry> {
  const read = (at: number, length: number) => {
    if (at + length > zip.length) throw unreadableArchive()
    return zip.subarray(at, at + length).reduceRight((all, byte) => all * 256 + byte, 0)
  }
  const tail = fromByteArray(zip.subarray(-endBytesMax))
  if (!tail.includes('PK\x05\x06')) throw unreadableArchive()
  const end = zip.length - tail.length + tail.lastIndexOf('PK\x05\x06')
  const end64 = read(end - 20, 4) === 0x07064b50 && read(end - 12, 8)
  let at = end64 ? read(end64 + 48, 8) : read(end + 16, 4)
  while (at < (end64 || end)) {
    if (read(at, 4) !== 0x02014b50) throw unreadableArchive()
    const nameEnd = at + 46 + read(at + 28, 2)
    const extraEnd = nameEnd + read(at + 30, 2)
    let extra = nameEnd
    while (extra < extraEnd && read(extra, 2) !== 1) extra += 4 + read(extra + 2, 2)
    const wideOffsets = [extra + 4, extra + 12, extra + 20]
    const [size = 0, packedSize = 0, header = 0] = [24, 20, 42]
      .map((field) => read(at + field, 4))
      .map((value) => (value === inZip64 ? read(wideOffsets.shift()!, 8) : value))
    const start = header + 30 + read(header + 26, 2) + read(header + 28, 2)
    yield {
      name: decodeName(fromByteArray(zip.subarray(at + 46, nameEnd))),
      size,
      isLink: (read(at + 40, 2) & 0o170000) === 0o120000,
      isEncrypted: (read(at + 8, 2) & 1) === 1,
      method: read(at + 10, 2),
      crc: read(at + 16, 4),
      packed: zip.subarray(start, start + packedSize),
    }
    at = extraEnd + read(at + 32, 2)
  }
}

/** macOS writes UTF-8 without the flag for it. Windows writes a code page, and doesn't say which. */
function decodeName(bytes: string): string {
  const text = textOf(bytes)
  if (!text.includes('\ufffd')) return text
  return bytes.replace(/[\x80-\xff]/g, (byte) => codePage437.charAt(byte.charCodeAt(0) - 0x80))
}

/** Throws an `OpenError`, at the latest one step after the entry exceeds its stated size. */
export function unpackEntry({ name, size, isEncrypted, method, crc, packed }: ZipEntry) {
  if (isEncrypted) throw unreadableArchive("It's encrypted with a password")
  if (method !== stored && method !== deflated)
    throw unreadableArchive(`Its ${name} has another compression than Deflate`)
  const data = new Uint8Array(size)
  let length = 0
  const append = (chunk: Uint8Array) => {
    if (length + chunk.length <= size) data.set(chunk, length)
    length += chunk.length
  }
  const damaged = (part: string) =>
    unreadableArchive(`It's damaged, because ${name} has the wrong ${part}`, 'Pack it again')
  const stream = method === stored ? { push: append } : new Inflate(append)
  try {
    for (let at = 0; at < packed.length && length <= size; at += inflateStepBytes)
      stream.push(
        packed.subarray(at, at + inflateStepBytes),
        at + inflateStepBytes >= packed.length,
      )
  } catch {
    throw damaged('format')
  }
  if (length !== size) throw damaged('size')
  if (crc32(data) !== crc) throw damaged('checksum')
  return data
}
