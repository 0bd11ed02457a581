import { bytesOf } from '../../files/bytes'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'

const turnsAStep = 20

/**
 * Renders a PHP page without running PHP. Keeps the text outside the PHP tags, and replaces each
 * code block with the output of its simple `echo` and `print` statements.
 */
export function answerOfPhp(process: Process, text: string, version: string): HttpResponse {
  const { computer, variables } = process
  // A loop with a large bound counts as CPU work, so that it shows up in the pod's CPU metrics.
  process.busy(Math.floor(Number(/<=?\s*(\d{5,})\s*;/.exec(text)?.[1] ?? 0) / turnsAStep))
  const body = text.replace(/<\?(?:php|=)([\s\S]*?)(?:\?>\n?|$)/g, (whole, code: string) => {
    const isShort = whole.startsWith('<?=')
    const printed = isShort
      ? [code]
      : [...code.matchAll(/\b(?:echo|print)\b\s*\(?([^;]*?)\)?\s*;/g)].map(
          (match) => match[1] ?? '',
        )
    if (/phpinfo\(\)/.test(code))
      return `<html><body><h1>PHP Version ${version}</h1></body></html>\n`
    return printed
      .map((part) => valueOfText(part, { hostname: computer.hostname, variables, version }))
      .join('')
  })
  const headers = { 'X-Powered-By': `PHP/${version}`, 'Content-Type': 'text/html; charset=UTF-8' }
  return { status: 200, headers, body: bytesOf(body) }
}

interface Known {
  readonly hostname: string
  readonly variables: ReadonlyMap<string, string>
  readonly version: string
}

/**
 * Evaluates a PHP concatenation of string literals, the hostname and the PHP version. Other
 * operands yield an empty string.
 */
function valueOfText(code: string, { hostname, variables, version }: Known): string {
  const parts = code.match(/'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|[^.'"]+/g) ?? []
  return parts
    .map((part) => {
      const word = part.trim()
      if (/^['"]/.test(word))
        return word.slice(1, -1).replaceAll('\\n', '\n').replaceAll('\\t', '\t')
      const variable = /(?:getenv\(|\$_(?:ENV|SERVER)\[)\s*$/.test(word)
        ? ''
        : /getenv\('?"?(\w+)/.exec(word)?.[1]
      if (variable) return variables.get(variable) ?? ''
      if (/gethostname\(\)|php_uname/.test(word)) return hostname
      return /phpversion\(\)|PHP_VERSION/.test(word) ? version : ''
    })
    .join('')
}
