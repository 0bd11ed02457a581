/** Short enough for the 255 bytes that file systems allow, in any script. */
const LENGTH_MAX = 60

/** Builds a file name that is valid on every system from text that users wrote. */
export function fileNameOf(parts: readonly string[], extension: string): string {
  const words = parts.flatMap((part) => part.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [])
  return `${[...words.join('-')].slice(0, LENGTH_MAX).join('') || 'kubarium'}.${extension}`
}
