// Reads the text files that the user drops or picks.
import {
  type DecodedText,
  type DecodeFailure,
  decodeHead,
  decodeText,
} from '#engine/std/decode-text'

export type ChosenFile = Pick<File, 'name' | 'size' | 'arrayBuffer'>

export function readTextFile(file: ChosenFile): Promise<DecodedText | DecodeFailure> {
  return file.arrayBuffer().then(decodeText, () => ({ reason: "the browser couldn't read it" }))
}

/** Returns the start of a file, to recognize its format. Empty if the file can't be read. */
export function readHead(
  file: { slice(start: number, end: number): Pick<Blob, 'arrayBuffer'> },
  bytesMax: number,
): Promise<string> {
  return file
    .slice(0, bytesMax)
    .arrayBuffer()
    .then(decodeHead, () => '')
}

export const unreadableText = (reason: string): string => `The file couldn't be read: ${reason}.`
