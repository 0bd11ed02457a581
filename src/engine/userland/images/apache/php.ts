import { bytesOf } from '../../../std/bytes'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { recordPlaceholder } from '../servers/gaps'

/** The speed of a PHP loop: the million square roots of `hpa-example` take 100 ms. */
const iterationsPerMicro = 10

/**
 * Renders a PHP page without running PHP. Keeps the text outside the PHP tags, and replaces each
 * code block with the output of its simple `echo` and `print` statements. A long loop costs CPU
 * time.
 */
export function renderPhpPage(process: Process, text: string, version: string): HttpResponse {
  const { computer, variables } = process
  const iterations = Number(/<=?\s*(\d{5,12})\s*;/.exec(text)?.[1] ?? 0)
  const cpuTime = Math.floor(iterations / iterationsPerMicro)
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
  if (cpuTime === 0 && text.includes('<?')) recordPlaceholder(computer)
  const headers = { 'X-Powered-By': `PHP/${version}`, 'Content-Type': 'text/html; charset=UTF-8' }
  return { status: 200, headers, body: bytesOf(body), cpuTime }
}

interface PhpContext {
  readonly hostname: string
  readonly variables: ReadonlyMap<string, string>
  readonly version: string
}

/**
 * Evaluates a PHP concatenation of string literals, the hostname and the PHP version. Other
 * operands yield an empty string. With a call of another function, it is a placeholder.
 */
function evaluateConcatenation(code: string, { hostname, variables, version }: PhpContext): string {
  const parts = code.match(/'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|[^.'"]+/g) ?? []
  const calls = parts.flatMap((part) =>
    /^['"]/.test(part) ? [] : (part.match(/\w+(?=\()/g) ?? []),
  )
  const unknown = calls.find((name) => !/^(getenv|gethostname|php_uname|phpversion)$/.test(name))
  if (unknown) return `[the result of ${unknown}]`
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
