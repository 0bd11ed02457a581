import { bytesOf } from '../../files/bytes'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'

const iterationsPerStep = 20

/**
 * Renders a PHP page without running PHP. Keeps the text outside the PHP tags, and replaces each
 * code block with the output of its simple `echo` and `print` statements.
 */
export function renderPhpPage(process: Process, text: string, version: string): HttpResponse {
  const { computer, variables } = process
  // Charge CPU time for a PHP loop with a large iteration count, so that it shows up in the pod's
  // CPU metrics.
  process.busy(Math.floor(Number(/<=?\s*(\d{5,})\s*;/.exec(text)?.[1] ?? 0) / iterationsPerStep))
  const body = text.replace(/<\?(?:php|=)([\s\S]*?)(?:\?>\n?|$)/g, (block, code: string) => {
    const isShortEchoTag = block.startsWith('<?=')
    const printed = isShortEchoTag
      ? [code]
      : [...code.matchAll(/\b(?:echo|print)\b\s*\(?([^;]*?)\)?\s*;/g)].map(
          (match) => match[1] ?? '',
        )
    if (/phpinfo\(\)/.test(code))
      return `<html><body><h1>PHP Version ${version}</h1></body></html>\n`
    return printed
      .map((part) =>
        evaluateConcatenation(part, { hostname: computer.hostname, variables, version }),
      )
      .join('')
  })
  const headers = { 'X-Powered-By': `PHP/${version}`, 'Content-Type': 'text/html; charset=UTF-8' }
  return { status: 200, headers, body: bytesOf(body) }
}

interface PhpContext {
  readonly hostname: string
  readonly variables: ReadonlyMap<string, string>
  readonly version: string
}

/**
 * Evaluates a PHP concatenation of string literals, the hostname and the PHP version. Other
 * operands yield an empty string.
 */
function evaluateConcatenation(code: string, { hostname, variables, version }: PhpContext): string {
  const parts = code.match(/'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|[^.'"]+/g) ?? []
  return parts
    .map((part) => {
      const operand = part.trim()
      if (/^['"]/.test(operand))
        return operand.slice(1, -1).replaceAll('\\n', '\n').replaceAll('\\t', '\t')
      const variable = /(?:getenv\(|\$_(?:ENV|SERVER)\[)\s*$/.test(operand)
        ? ''
        : /getenv\('?"?(\w+)/.exec(operand)?.[1]
      if (variable) return variables.get(variable) ?? ''
      if (/gethostname\(\)|php_uname/.test(operand)) return hostname
      return /phpversion\(\)|PHP_VERSION/.test(operand) ? version : ''
    })
    .join('')
}
