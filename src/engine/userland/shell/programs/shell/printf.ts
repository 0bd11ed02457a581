import type { Task } from '../../../../sim/task'
import { type Bytes, bytesOf } from '../../../../std/bytes'
import { refusedGap } from '../../../../std/gap'
import { reportGap } from '../../options'
import type { Process } from '../../process'
import { interpretEscapes } from './escapes'
import { formatConversion, type NumberStyle, parseNumberArgument } from './format'

/** The implementation of `printf` whose error messages to use. */
export type PrintfStyle = NumberStyle

export function* printf(process: Process): Task<number> {
  const style = process.style === 'gnu' ? 'gnu' : 'ash'
  const result = yield* printfAs(process, process.args.slice(1), style)
  yield* process.write(result.bytes)
  return result.code
}

interface PrintfResult {
  readonly bytes: Bytes
  readonly code: number
}

const usage = {
  ash: 'usage: printf FORMAT [ARGUMENT...]',
  dash: 'usage: printf format [arg ...]',
  bash: 'usage: printf [-v var] format [arguments]',
  gnu: "missing operand\nTry 'printf --help' for more information.",
}

const directive = /%(?:%|([-+ 0#']*)(\*|\d+)?(?:\.(\*|\d*))?([hlLjzt]*)([\s\S]?))|\\[\s\S]|[^%\\]+/g

/** Formats the arguments of `printf`. The format is reused until all arguments are consumed. */
export function* printfAs(
  process: Process,
  argv: readonly string[],
  style: PrintfStyle,
): Task<PrintfResult> {
  const [format, ...args] = argv[0] === '--' ? argv.slice(1) : argv
  if (format === undefined) {
    yield* process.reportError(usage[style])
    return { bytes: '', code: style === 'gnu' ? 1 : 2 }
  }
  let bytes = ''
  let code = 0
  const pieces = parseFormat(format, style !== 'dash')
  do {
    const before = args.length
    for (const piece of pieces) {
      if (typeof piece === 'string') {
        bytes += piece
        continue
      }
      const { flags, letter } = piece
      const width = piece.width === '*' ? args.shift() : piece.width
      const precision = piece.precision === '*' ? args.shift() : piece.precision
      const arg = args.shift()
      const isInvalid = !'diouxXeEfFgGaAcsbq'.includes(letter) || letter === ''
      if (isInvalid || (letter === 'q' && style !== 'bash' && style !== 'gnu')) {
        const rest = format.slice(format.indexOf(piece.text))
        const isTime = letter === '(' && style === 'bash'
        const message = invalidFormatMessage(style === 'ash' ? rest : piece.text, style)
        yield* reportGap(process, isTime ? refusedGap('operand', '%(…)T') : message)
        return { bytes, code: style === 'dash' ? 2 : 1 }
      }
      if (letter === 'b') {
        const { bytes: more, endsOutput } = interpretEscapes(arg ?? '', {
          zero: true,
          hex: style !== 'dash',
        })
        bytes += more.padStart(Number(width ?? 0))
        if (endsOutput) return { bytes, code }
        continue
      }
      const number = 'csq'.includes(letter) ? undefined : parseNumberArgument(arg, letter, style)
      if (number?.complaint !== undefined) {
        yield* process.reportError(number.complaint)
        code = 1
      }
      const spec = { flags, width: Number(width ?? 0), precision, letter }
      bytes += bytesOf(formatConversion(spec, arg ?? '', number?.value ?? 0))
    }
    const rest = process.busy(1 + pieces.length)
    if (rest) yield rest
    if (args.length === before) break
  } while (args.length > 0)
  return { bytes, code }
}

interface Conversion {
  readonly text: string
  readonly flags: string
  readonly width: string | undefined
  readonly precision: string | undefined
  readonly letter: string
}

function parseFormat(format: string, hex: boolean): readonly (Bytes | Conversion)[] {
  const pieces: (Bytes | Conversion)[] = []
  // Literal text is unescaped only after the format is split, so a percent sign from an escape does
  // not start a conversion.
  let text = ''
  const flush = () => {
    const { bytes } = interpretEscapes(text, { zero: false, hex })
    if (bytes) pieces.push(bytes)
    text = ''
  }
  for (const found of format.matchAll(directive)) {
    const [whole, flags = '', width, precision, , letter] = found
    if (whole === '%%') text += '%'
    else if (letter === undefined) text += whole
    else {
      flush()
      pieces.push({ text: whole, flags, width, precision, letter })
    }
  }
  flush()
  return pieces
}

function invalidFormatMessage(text: string, style: PrintfStyle): string {
  if (style === 'ash') return `${text}: invalid format`
  if (style === 'dash') return `${text}: invalid directive`
  if (style === 'gnu') return `${text}: invalid conversion specification`
  return `\`${text}': missing format character`
}
