// The `xxd` command of Vim and busybox.
import type { Task } from '../../../../../sim/task'
import type { Bytes } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import type { Options } from '../../../getopt'
import type { Process } from '../../../process'
import { readAll } from '../../../streams'
import { parseProgramFlags } from '../flags'
import { openInput } from '../inputs'
import { dumpRows, visibleByte } from './dump'

const rules = {
  short: 'bupric:g:l:n:s:o:',
  operandsMax: 2,
  usage: '[-pri] [-g N] [-c N] [-l LEN] [-s OFS] [-o OFS] [FILE]',
}

export function* xxd(process: Process): Task<number> {
  const args = process.args.slice(1).map((word) => (word === '-ps' ? '-p' : word))
  const options = yield* parseProgramFlags(process, rules, args)
  if (typeof options === 'number') return options
  const [name = '-', target] = options.operands
  const input = yield* openInput(process, name)
  if (!input) return process.style === 'gnu' ? 2 : 1
  if (options.has('r')) {
    const bytes = parseHexDump(yield* readAll(input), options.has('p'))
    if (target === undefined) yield* process.write(bytes)
    else {
      const written = process.files.write(target, bytes)
      if (!written.ok) {
        yield* process.reportError(`${target}: ${errorText(written.error)}`)
        return 3
      }
    }
    return 0
  }
  const number = (letter: string, defaultValue: number) =>
    Math.max(0, Number(options.value(letter) ?? defaultValue) || 0)
  const [isPlain, isCInclude, isBits] = ['p', 'i', 'b'].map((letter) => options.has(letter))
  const width = number('c', isPlain ? 30 : isCInclude ? 12 : isBits ? 6 : 16) || 1 << 16
  const rows = {
    width,
    skip: number('s', 0),
    length: number('l', number('n', Number.POSITIVE_INFINITY)),
    showsAll: true,
  }
  const variable = name.replace(/^(?=\d)/, '__').replace(/[^A-Za-z0-9]/g, '_')
  if (isCInclude && name !== '-') yield* process.print(`unsigned char ${variable}[] = {\n`)
  let count = 0
  const end = yield* dumpRows(process, input, rows, (row, at) => {
    const bytes = [...row].map((byte) => formatByte(byte, options))
    if (isPlain) return `${bytes.join('')}\n`
    const isFirst = count === 0
    count += row.length
    if (isCInclude) return `${isFirst ? '' : ',\n'}  ${bytes.map((byte) => `0x${byte}`).join(', ')}`
    const group = number('g', isBits ? 1 : 2) || width
    const text = bytes.map((byte, i) => (i > 0 && i % group === 0 ? ` ${byte}` : byte)).join('')
    const hexWidth = width * (isBits ? 8 : 2) + Math.ceil(width / group) - 1
    const offset = (at + number('o', 0)).toString(16).padStart(8, '0')
    return `${offset}: ${text.padEnd(hexWidth)}  ${[...row].map(visibleByte).join('')}\n`
  })
  if (!isCInclude) return 0
  if (count > 0) yield* process.print(process.style === 'gnu' ? '\n' : ',\n')
  const length = end - rows.skip
  if (name !== '-') yield* process.print(`};\nunsigned int ${variable}_len = ${length};\n`)
  return 0
}

function formatByte(byte: string, options: Options): string {
  const code = byte.charCodeAt(0)
  if (options.has('b')) return code.toString(2).padStart(8, '0')
  const text = code.toString(16).padStart(2, '0')
  return options.has('u') ? text.toUpperCase() : text
}

/**
 * Implements `xxd -r`: converts a hex dump back to bytes, from plain digits or from rows with
 * offsets.
 */
function parseHexDump(text: string, isPlain: boolean): Bytes {
  const decodeHex = (digits: string) =>
    digits.replace(/([\da-f]{2})|./gis, (_, pair?: string) => {
      return pair ? String.fromCharCode(Number.parseInt(pair, 16)) : ''
    })
  if (isPlain) return decodeHex(text.replace(/\s/g, ''))
  let bytes = ''
  for (const line of text.split('\n')) {
    const [, offset = '', digits = ''] = /^([\da-f]+):? ((?:[\da-f]+ ?)*)/i.exec(line) ?? []
    if (offset === '') continue
    const index = Math.min(Number.parseInt(offset, 16), offsetMax)
    bytes = bytes.slice(0, index).padEnd(index, '\0') + decodeHex(digits.replace(/ /g, ''))
  }
  return bytes
}

const offsetMax = 1 << 24
