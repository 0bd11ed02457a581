// The `jq` command, modeled on `main.c` of jq 1.7.1.
import type { Task } from '../../../../../sim/task'
import { bytesOf, textOf } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { readAll } from '../../../streams'
import { type Memory, remembering } from '../memory'
import { openQuietly } from '../sources'
import { keyboardOf } from '../terminal-streams'
import { undefinedNames } from './check'
import { JqInput } from './input'
import { isTrue, JqError, type Json, written } from './json'
import { BadJson, JsonReader } from './json-reader'
import { Halt, JqMachine } from './machine'
import { type JqOptions, readJqOptions } from './options'
import { parseFilter } from './parser'
import { BadFilter, type Node } from './syntax'

const version = 'jq-1.7.1'
/** jq's exit codes, as listed in its manual. */
const misuse = 2
const notCompiled = 3
const noResult = 4
const failed = 5

export const jq = remembering(function* jq(process, memory) {
  const options = readJqOptions(process.args.slice(1))
  if (typeof options === 'string') {
    yield* say(process, `jq: ${options}\n${hint}`)
    return misuse
  }
  const { flags } = options
  if (flags.has('version')) {
    yield* process.print(`${version}\n`)
    return 0
  }
  if (flags.has('help')) {
    yield* process.print(`jq - commandline JSON processor [version 1.7.1]\n\n${usage}`)
    return 0
  }
  const source = yield* sourceOf(process, options)
  if (source === undefined) return misuse
  const named = yield* namedValues(process, options)
  if (!named) return misuse
  const node = yield* compiled(process, source, named)
  if (!node) return notCompiled
  return yield* new Run(process, options, memory).all(node, named)
})

const usage = `Usage:\tjq [options] <jq filter> [file...]
\tjq [options] --args <jq filter> [strings...]
\tjq [options] --jsonargs <jq filter> [JSON_TEXTS...]
`
const hint = `Use jq --help for help with command-line options,
or see the jq manpage, or online docs  at https://jqlang.github.io/jq
`

function* say(process: Process, text: string): Task<void> {
  yield* process.errors.write(bytesOf(text))
}

function* fileText(process: Process, name: string): Task<string | undefined> {
  const input = openQuietly(process, name)
  if (typeof input !== 'string') return textOf(yield* readAll(input))
  yield* say(process, `jq: Could not open ${name}: ${errorText(input)}\n`)
  return undefined
}

/**
 * Returns the filter's source. Without a filter argument it is `.`, unless the output is a
 * terminal, in which case jq prints its usage. Undefined after printing an error or the usage.
 */
function* sourceOf(process: Process, options: JqOptions): Task<string | undefined> {
  if (options.filterFile !== undefined) return yield* fileText(process, options.filterFile)
  if (options.filter !== undefined) return options.filter
  if (!keyboardOf(process)) return '.'
  yield* say(process, usage)
  return undefined
}

/**
 * Returns the filter's predefined variables, including `$ARGS`. Undefined after printing an error.
 */
function* namedValues(
  process: Process,
  options: JqOptions,
): Task<ReadonlyMap<string, Json> | undefined> {
  const { named } = options
  for (const { name, file, isText } of options.read) {
    const text = yield* fileText(process, file)
    if (text === undefined) return undefined
    const reader = new JsonReader()
    if (isText) named.set(name, text)
    else {
      try {
        reader.push(text)
        reader.end()
      } catch (error) {
        if (!(error instanceof BadJson)) throw error
        yield* say(process, `jq: Bad JSON in --slurpfile ${name} ${file}: ${error.message}\n`)
        return undefined
      }
      named.set(name, reader.ready)
    }
  }
  const all = new Map<string, Json>([
    ['positional', options.positional],
    ['named', new Map(named)],
  ])
  return new Map([...named, ['ARGS', all]])
}

/** Parses and checks a filter. Returns undefined after printing the compile errors. */
function* compiled(
  process: Process,
  source: string,
  named: ReadonlyMap<string, Json>,
): Task<Node | undefined> {
  const faults: BadFilter[] = []
  let node: Node | undefined
  try {
    node = parseFilter(source)
    faults.push(...undefinedNames(node, named.keys()))
  } catch (error) {
    if (!(error instanceof BadFilter)) throw error
    faults.push(error)
  }
  if (faults.length === 0) return node
  let count = 0
  for (const { message, line, column } of faults) {
    const text = source.split('\n')[line - 1] ?? ''
    for (const [i, one] of message.split('\n').entries()) {
      count++
      if (line === 0) {
        yield* say(process, `jq: error: ${one}\n`)
        continue
      }
      const isSyntax = one.startsWith('syntax error')
      const told = isSyntax ? `${one} (Unix shell quoting issues?)` : one
      const gap = ' '.repeat(i === 0 ? Math.max(0, column) : 0)
      yield* say(process, `jq: error: ${told} at <top-level>, line ${line}:\n${text}${gap}\n`)
    }
  }
  yield* say(process, `jq: ${count} compile error${count === 1 ? '' : 's'}\n`)
  return undefined
}

/** Runs a filter on every input value, prints the results and determines jq's exit code. */
class Run {
  readonly #process: Process
  readonly #options: JqOptions
  readonly #input: JqInput
  readonly #machine: JqMachine
  #last: Json | undefined

  constructor(process: Process, options: JqOptions, memory: Memory) {
    const { flags } = options
    this.#process = process
    this.#options = options
    this.#input = new JqInput(process, options.files, {
      isRaw: flags.has('raw-input'),
      isWhole: flags.has('slurp'),
    })
    this.#machine = new JqMachine({
      process,
      memory,
      next: () => this.#input.next(),
      name: () => this.#input.name,
      line: () => this.#input.line,
    })
  }

  *all(node: Node, named: ReadonlyMap<string, Json>): Task<number> {
    const { flags } = this.#options
    let code = 0
    try {
      if (flags.has('null-input')) code = yield* this.#one(node, null, named)
      else {
        for (
          let value = yield* this.#input.next();
          value !== undefined;
          value = yield* this.#input.next()
        ) {
          code = (yield* this.#one(node, value, named)) || code
        }
      }
    } catch (error) {
      if (error instanceof Halt) return yield* this.#halted(error)
      if (!(error instanceof BadJson)) throw error
      yield* say(this.#process, `jq: parse error: ${error.message}\n`)
      return failed
    }
    if (code === 0 && this.#input.hasFailed) return misuse
    if (code !== 0 || !flags.has('exit-status')) return code
    if (this.#last === undefined) return noResult
    return isTrue(this.#last) ? 0 : 1
  }

  *#one(node: Node, value: Json, named: ReadonlyMap<string, Json>): Task<number> {
    try {
      yield* this.#machine.results(node, value, named, (result) => this.#print(result))
      return 0
    } catch (error) {
      if (!(error instanceof JqError)) throw error
      const where = this.#options.flags.has('null-input') ? '<unknown>' : this.#input.name
      const place = where === '<unknown>' ? where : `${where}:${this.#input.line}`
      const { value: thrown } = error
      const told =
        typeof thrown === 'string' ? `: ${thrown}` : ` (not a string): ${written(thrown)}`
      yield* say(this.#process, `jq: error (at ${place})${told}\n`)
      return failed
    }
  }

  *#print(value: Json): Task<void> {
    const { flags, indent } = this.#options
    this.#last = value
    const isJoined = flags.has('join-output')
    const isRaw = isJoined || flags.has('raw-output') || flags.has('raw-output0')
    const isAscii = flags.has('ascii-output')
    const layout = {
      indent,
      isAscii,
      isSorted: flags.has('sort-keys'),
      isColoured: flags.has('color-output'),
    }
    const text = isRaw && typeof value === 'string' && !isAscii ? value : written(value, layout)
    const end = isJoined ? '' : flags.has('raw-output0') ? '\0' : '\n'
    yield* this.#process.print(`${flags.has('seq') ? '\x1e' : ''}${text}${end}`)
  }

  *#halted({ code, value }: Halt): Task<number> {
    if (value !== undefined) {
      yield* say(this.#process, typeof value === 'string' ? value : `${written(value)}\n`)
    }
    return code
  }
}
