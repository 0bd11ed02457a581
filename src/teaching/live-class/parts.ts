// Files travel in parts, so that the relay needs no large message, and never holds a student's file.
import { PART_LENGTH, PARTS_MAX } from './limits'
import type { MessagePart } from './messages'

export const fitsInParts = (text: string): boolean => text.length <= PART_LENGTH * PARTS_MAX

/** A text that is too long becomes an empty file. */
export function partsOf(file: string, text: string): readonly ({ type: 'part' } & MessagePart)[] {
  const content = fitsInParts(text) ? text : ''
  const length = Math.max(1, Math.ceil(content.length / PART_LENGTH))
  return Array.from({ length }, (_, index) => ({
    type: 'part',
    file,
    text: content.slice(index * PART_LENGTH, (index + 1) * PART_LENGTH),
    isLast: index === length - 1,
  }))
}
