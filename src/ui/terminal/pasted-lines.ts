const prompt = /^\s*(?:\$|❯|➜|[\w.-]+@[\w.-]+[^$#]*[$#])\s+/
const typographyFixes: readonly (readonly [RegExp, string])[] = [
  [/[\u201c\u201d\u201e]/g, '"'],
  [/[\u2018\u2019\u201a]/g, "'"],
  [/[\u00a0\u202f\u2007]/g, ' '],
  [/(^|\s)[\u2013\u2014](?=\w)/g, '$1--'],
  [/[\u200b\ufeff]/g, ''],
]

/**
 * Splits text pasted from a web page or a slide into command lines. Removes prompts, and replaces
 * typographic quotes, spaces and dashes. The last element has no newline after it, so the caller
 * should insert it but not run it.
 */
export function pastedLines(text: string): readonly string[] {
  const plain = typographyFixes.reduce(
    (line, [pattern, replacement]) => line.replace(pattern, replacement),
    text,
  )
  const lines = plain.replace(/\r\n?/g, '\n').replace(/\t/g, '  ').split('\n')
  const hasPrompts = lines.some((line) => prompt.test(line))
  // If some lines have prompts, the lines without one are the commands' output and are dropped.
  const hasOutput = hasPrompts && lines.length > 1
  const commands = hasOutput
    ? lines.filter((line) => prompt.test(line) || line.trim() === '' || /^\s*>\s/.test(line))
    : lines
  // Strips control characters, so that a paste can't contain hidden keystrokes.
  return commands.map((line) =>
    (hasPrompts ? line.replace(prompt, '') : line).replace(/\p{Cc}/gu, ''),
  )
}
