import type { Task } from '../../../../sim/task'
import { type Bytes, bytesOf } from '../../../files/bytes'
import type { Process } from '../../process'
import { unescaped } from './escapes'
import { formatted, type NumberStyle, numberIn } from './format'

/** The implementation of `printf` whose error messages to use. */
export type PrintfStyle = NumberStyle

export function* printf(process: Process): Task<number> {
  const style = process.style === 'gnu' ? 'gnu' : 'ash'
  const made = yield* printfAs(process, process.args.slice(1), style)
  yield* process.write(made.bytes)
  return made.code
}

interface Made {
  readonly bytes: Bytes
  readonly code: number
}

const usage = {
  ash: 'usage: printf FORMAT [ARGUMENT...]',
  dash: 'usage: printf format [arg ...]',
  bash: 'usage: printf [-v var] format [arguments]',
  gnu: "missing operand\nTry 'printf --help' for more information.",
}

const directive = /%(?:%|([-+ 0#]*)(\*|\d+)?(?:\.(\*|\d*))?([hlLjzt]*)([\s\S]?))|\\[\s\S]|[^%\\]+/g

/** Formats the arguments of `printf`. The format is reused until all arguments are consumed. */
export function* printfAs(
  process: Process,
  given: readonly string[],
  style: PrintfStyle,
): Task<Made> {
  const [format, ...words] = given[0] === '--' ? given.slice(1) : given
  if (format === undefined) {
    yield* process.reportError(usage[style])
    return { bytes: '', code: style === 'gnu' ? 1 : 2 }
  }
  let bytes = ''
  let code = 0
  const pieces = piecesOf(format, style !== 'dash')
  do {
    const before = words.length
    for (const piece of pieces) {
      if (typeof piece === 'string') {
        bytes += piece
        continue
      }
      const { flags, letter } = piece
      const width = piece.width === '*' ? words.shift() : piece.width
      const precision = piece.precision === '*' ? words.shift() : piece.precision
      const word = words.shift()
      const isWrong = !'diouxXeEfFgGaAcsbq'.includes(letter) || letter === ''
      if (isWrong || (letter === 'q' && style !== 'bash' && style !== 'gnu')) {
        const rest = format.slice(format.indexOf(piece.text))
        yield* process.reportError(wrongFormat(style === 'ash' ? rest : piece.text, style))
        return { bytes, code: style === 'dash' ? 2 : 1 }
      }
      if (letter === 'b') {
        const { bytes: more, isEnd } = unescaped(word ?? '', { zero: true, hex: style !== 'dash' })
        bytes += more.padStart(Number(width ?? 0))
        if (isEnd) return { bytes, code }
        continue
      }
      const number = 'csq'.includes(letter) ? undefined : numberIn(word, letter, style)
      if (number?.complaint !== undefined) {
        yield* process.reportError(number.complaint)
        code = 1
      }
      const shape = { flags, width: Number(width ?? 0), precision, letter }
      bytes += bytesOf(formatted(shape, word ?? '', number?.value ?? 0))
    }
    const rest = process.busy(1 + pieces.length)
    if (rest) yield rest
    if (words.length === before) break
  } while (words.length > 0)
  return { bytes, code }
}

interface Piece {
  readonly text: string
  readonly flags: string
  readonly width: string | undefined
  readonly precision: string | undefined
  readonly letter: string
}

function piecesOf(format: string, hex: boolean): readonly (Bytes | Piece)[] {
  const pieces: (Bytes | Piece)[] = []
  // Literal text is unescaped only after the format is split, so a percent sign from an escape does
  // not start a conversion.
  let text = ''
  const flush = () => {
    const { bytes } = unescaped(text, { zero: false, hex })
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

function wrongFormat(text: string, style: PrintfStyle): string {
  if (style === 'ash') return `${text}: invalid format`
  if (style === 'dash') return `${text}: invalid directive`
  if (style === 'gnu') return `${text}: invalid conversion specification`
  return `\`${text}': missing format character`
}
