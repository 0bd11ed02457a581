// Mike Farah's `yq` v4, on jq's interpreter.

import type { Task } from '../../../../../sim/task'
import { type Bytes, bytesOf, toByteArray } from '../../../../../std/bytes'
import { decodeText } from '../../../../../std/decode-text'
import { recordError, refusedGap } from '../../../../../std/gap'
import { type Errno, errorText } from '../../../../files/errno'
import type { Options } from '../../../getopt'
import { type OptionRules, parseOptions } from '../../../options'
import type { Process, Program } from '../../../process'
import { readAll } from '../../../streams'
import { openQuietly } from '../inputs'
import { JqInterpreter } from '../jq/interpreter'
import { formatJson, isObject, isTrue, JqError, type Json, jqRefusal } from '../jq/json'
import { JqCompileError } from '../jq/syntax'
import { type MemoryTracker, withMemoryTracker } from '../memory'
import { isInteractive } from '../terminal-streams'
import { parseDocuments, YqDocument } from './document'
import { type Loaders, parseExpression } from './parser'

const rules: OptionRules = {
  short: 'eiI:jnNo:p:PrVCMs:',
  long: {
    'exit-status': 'e',
    inplace: 'i',
    indent: 'I',
    tojson: 'j',
    'null-input': 'n',
    'no-doc': 'N',
    'output-format': 'o',
    'input-format': 'p',
    prettyPrint: 'P',
    unwrapScalar: 'r',
    version: 'V',
    colors: 'C',
    'no-colors': 'M',
    'split-exp': 's',
  },
  ignored: 'C s',
  redundant: 'M',
  usage: `[eval] [-einNPr] [-I INDENT] [-o yaml|json] [-p yaml|json] [EXPRESSION] [FILE]...
Kubarium simulates only these flags, and the common operators.`,
}
const fileBytesMax = 16 << 20

export const yq: Program = withMemoryTracker(function* (process, memory) {
  const args = process.args.slice(1).map((arg) => arg.replace(/^(-\w*[Iop])=/, '$1'))
  if (args.length === 0 && isInteractive(process)) args.push('--help')
  const options = yield* parseOptions(process, rules, args)
  if (typeof options === 'number') return options
  if (options.has('V')) {
    yield* process.print('yq (https://github.com/mikefarah/yq/) version v4.53.2\n')
    return 0
  }
  try {
    yield* evaluate(process, options, memory)
    return 0
  } catch (error) {
    if (!(error instanceof JqError || error instanceof JqCompileError)) throw error
    // A function of `functions.jq` refuses with the error `{yq_gap: NAME}`.
    const name = error instanceof JqError && isObject(error.value) && error.value.get('yq_gap')
    const known = error instanceof JqError ? error : error.message
    const text = recordError(process.computer, name ? refusedGap('operand', `${name}`) : known)
    yield* process.errors.write(bytesOf(`Error: ${text}\n`))
    return 1
  }
})

function* evaluate(process: Process, options: Options, memory: MemoryTracker): Task<void> {
  const { source, names } = parseOperands(process, options)
  const [firstName = '-'] = names
  const expression = parseExpression(source, loadersOf(process))
  const { format, separator } = printerOf(options, firstName, source === '.')
  let output = ''
  let previous: YqDocument | undefined
  let hasMatch = false
  for (const name of names) {
    const interpreter = new JqInterpreter({ process, memory, name: () => name })
    const documents = options.has('n') ? [new YqDocument()] : yield* readDocuments(process, name)
    for (const [index, document] of documents.entries()) {
      const variables = new Map([['document', index]])
      yield* interpreter.results(expression, document.value, variables, function* (value) {
        let text = format(value, document)
        if (previous && previous !== document && !text.startsWith('---\n')) text = separator + text
        previous = document
        hasMatch ||= isTrue(value)
        if (options.has('i')) output += text
        else yield* process.print(text)
      })
    }
  }
  if (options.has('e') && !hasMatch) throw new JqError('no matches found')
  const written = options.has('i') && process.files.write(firstName, bytesOf(output))
  if (written && !written.ok) throw openError(firstName, written.error)
}

function parseOperands({ files }: Process, options: Options): { source: string; names: string[] } {
  const names = [...options.operands]
  if (/^(ea|eval-all)$/.test(names[0] ?? ''))
    throw jqRefusal(
      refusedGap(
        'program',
        'yq eval-all',
        `Kubarium doesn't simulate eval-all. To merge files, use '. * load("FILE")'`,
      ),
    )
  if (/^(e|eval)$/.test(names[0] ?? '')) names.shift()
  const first = files.stat(names[0] ?? '')
  const isFile = names[0] === '-' || (first.ok && first.value.type !== 'folder')
  const source = (!isFile && names.shift()) || '.'
  if (options.has('n') && names.length > 0)
    throw new JqError('cannot pass files in when using null-input flag')
  if (names.length === 0) names.push('-')
  if (options.has('i') && names[0] === '-')
    throw new JqError(
      'write in place flag only applicable when giving an expression and at least one file',
    )
  return { source, names }
}

interface Printer {
  /** The text between the results of two documents. */
  readonly separator: string
  format(value: Json, document: YqDocument): string
}

function printerOf(options: Options, fileName: string, isIdentity: boolean): Printer {
  const isJson = (format = 'auto') => {
    if (/^(a|auto)$/.test(format)) return undefined
    if (/^(y|ya?ml|j|json)$/.test(format)) return format.startsWith('j')
    throw jqRefusal(
      refusedGap(
        'option',
        format,
        `Kubarium simulates only the formats yaml and json, not '${format}'`,
      ),
    )
  }
  const readsJson = isJson(options.value('p')) ?? fileName.endsWith('.json')
  const writesJson =
    isJson(options.value('o')) ?? (options.has('j') || (readsJson && !options.has('p')))
  const width = options.value('I') ?? '2'
  if (!/^\d$/.test(width)) throw new JqError(`invalid argument "${width}" for "-I, --indent" flag`)
  const indent = Number(width)
  return {
    separator: writesJson || options.has('N') ? '' : '---\n',
    format(value, document) {
      const empty = isIdentity && !writesJson && document.formatEmpty()
      if (empty) return empty
      if (!writesJson) return document.format(value, indent, readsJson || options.has('P'))
      if (options.has('r') && typeof value === 'string') return `${value}\n`
      return `${formatJson(value, { indent: ' '.repeat(indent) })}\n`
    },
  }
}

const openError = (name: string, error: Errno): JqError =>
  new JqError(`open ${name}: ${errorText(error).toLowerCase()}`)

function* readDocuments(process: Process, name: string): Task<YqDocument[]> {
  const input = openQuietly(process, name)
  if (typeof input === 'string') throw openError(name, input)
  return decodeDocuments(yield* readAll(input, fileBytesMax + 1), name)
}

function decodeDocuments(bytes: Bytes, name: string): YqDocument[] {
  if (bytes.length > fileBytesMax) {
    const notice = `bad file '${name}': Kubarium reads at most ${fileBytesMax >> 20} MiB`
    throw jqRefusal(refusedGap('operand', name, notice))
  }
  const decoded = decodeText(toByteArray(bytes))
  if ('reason' in decoded) throw new JqError(`bad file '${name}': ${decoded.reason}`)
  return parseDocuments(decoded.text.replaceAll('\r\n', '\n'), name)
}

function loadersOf({ variables, files }: Process): Loaders {
  const strenv = (name: string) => variables.get(name) ?? ''
  const env = (name: string) => {
    if (!strenv(name)) throw new JqError(`value for env variable '${name}' not provided in env()`)
    return parseDocuments(strenv(name), name)[0]?.value ?? null
  }
  const load = (name: string) => {
    const read = files.read(name)
    if (!read.ok) throw openError(name, read.error)
    return decodeDocuments(read.value, name)[0]?.value ?? null
  }
  return new Map(Object.entries({ strenv, env, load }))
}
