/**
 * Estimates whether YAML is nested too deeply, without parsing it. The parser is recursive, and a
 * crafted document can overflow the stack and crash the worker. Flow style is bounded by counting
 * brackets, and block style by indentation, since each level takes at least one column.
 */
export function looksTooDeep(text: string, depthMax: number): boolean {
  let brackets = 0
  let column = 0
  let leading = true
  for (let index = 0; index < text.length; index += 1) {
    const char = text[index]
    if (char === '\n') {
      leading = true
      column = 0
      if (text.startsWith('---', index + 1)) brackets = 0
      continue
    }
    if (char === '[' || char === '{') brackets += 1
    else if ((char === ']' || char === '}') && brackets > 0) brackets -= 1
    if (leading) {
      const indicator = (char === '-' || char === '?' || char === ':') && text[index + 1] === ' '
      leading = char === ' ' || indicator
      column += 1
    }
    if (brackets > 4 * depthMax || column > 6 * depthMax) return true
  }
  return false
}
