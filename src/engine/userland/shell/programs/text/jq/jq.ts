// The `jq` command, modeled on `main.c` of jq 1.7.1.

import type { Task } from '../../../../../sim/task'
import { bytesOf, textOf } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import { reportUnsimulated } from '../../../options'
import type { Process } from '../../../process'
import { readAll } from '../../../streams'
import { openQuietly } from '../inputs'
import { type MemoryTracker, withMemoryTracker } from '../memory'
import { isInteractive } from '../terminal-streams'
import { findUndefinedNames } from './check'
import { JqInput } from './input'
import { Halt, JqInterpreter } from './interpreter'
import { formatJson, isTrue, JqError, type Json } from './json'
import { JsonParseError, JsonReader } from './json-reader'
import { type JqOptions, parseJqOptions } from './options'
import { parseFilter } from './parser'
import { JqCompileError, type Node } from './syntax'

const version = 'jq-1.7.1'
/** jq's exit codes, as listed in its manual. */
const exitUsageError = 2
const exitCompileError = 3
const exitNoResult = 4
const exitRuntimeError = 5

export const jq = withMemoryTracker(function* jq(process, memory) {
  const options = parseJqOptions(process.args.slice(1))
  if (typeof options === 'string') {
    yield* writeError(process, `jq: ${options}\n${hint}`)
    return exitUsageError
  }
  const { flags } = options
  const ignored = ['stream', 'build-configuration'].filter((name) => flags.has(name))
  yield* reportUnsimulated(
    process,
    ignored.map((name) => `--${name}`),
  )
  if (flags.has('version')) {
    yield* process.print(`${version}\n`)
    return 0
  }
  if (flags.has('help')) {
    yield* process.print(`jq - commandline JSON processor [version 1.7.1]\n\n${usage}`)
    return 0
  }
  const source = yield* readFilterSource(process, options)
  if (source === undefined) return exitUsageError
  const named = yield* loadVariables(process, options)
  if (!named) return exitUsageError
  const node = yield* compileFilter(process, source, named)
  if (!node) return exitCompileError
  return yield* new FilterRunner(process, options, memory).runAll(node, named)
})

const usage = `Usage:\tjq [options] <jq filter> [file...]
\tjq [options] --args <jq filter> [strings...]
\tjq [options] --jsonargs <jq filter> [JSON_TEXTS...]
`
const hint = `Use jq --help for help with command-line options,
or see the jq manpage, or online docs  at https://jqlang.github.io/jq
`

function* writeError(process: Process, text: string): Task<void> {
  yield* process.errors.write(bytesOf(text))
}

function* readFileText(process: Process, name: string): Task<string | undefined> {
  const input = openQuietly(process, name)
  if (typeof input !== 'string') return textOf(yield* readAll(input))
  yield* writeError(process, `jq: Could not open ${name}: ${errorText(input)}\n`)
  return undefined
}

/**
 * Returns the filter's source. Without a filter argument it is `.`, unless both streams are a
 * terminal, in which case jq prints its usage. Undefined after printing an error or the usage.
 */
function* readFilterSource(process: Process, options: JqOptions): Task<string | undefined> {
  if (options.filterFile !== undefined) return yield* readFileText(process, options.filterFile)
  if (options.filter !== undefined) return options.filter
  if (!isInteractive(process)) return '.'
  yield* writeError(process, usage)
  return undefined
}

/**
 * Returns the filter's predefined variables, including `$ARGS`. Undefined after printing an error.
 */
function* loadVariables(
  process: Process,
  options: JqOptions,
): Task<ReadonlyMap<string, Json> | undefined> {
  const { named } = options
  for (const { name, file, isText } of options.fileVariables) {
    const text = yield* readFileText(process, file)
    if (text === undefined) return undefined
    const reader = new JsonReader()
    if (isText) named.set(name, text)
    else {
      try {
        reader.push(text)
        reader.end()
      } catch (error) {
        if (!(error instanceof JsonParseError)) throw error
        yield* writeError(
          process,
          `jq: Bad JSON in --slurpfile ${name} ${file}: ${error.message}\n`,
        )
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
function* compileFilter(
  process: Process,
  source: string,
  named: ReadonlyMap<string, Json>,
): Task<Node | undefined> {
  const errors: JqCompileError[] = []
  let node: Node | undefined
  try {
    node = parseFilter(source)
    errors.push(...findUndefinedNames(node, named.keys()))
  } catch (error) {
    if (!(error instanceof JqCompileError)) throw error
    errors.push(error)
  }
  if (errors.length === 0) return node
  let count = 0
  for (const { message, line, column } of errors) {
    const text = source.split('\n')[line - 1] ?? ''
    for (const [i, messageLine] of message.split('\n').entries()) {
      count++
      if (line === 0) {
        yield* writeError(process, `jq: error: ${messageLine}\n`)
        continue
      }
      const isSyntax = messageLine.startsWith('syntax error')
      const description = isSyntax ? `${messageLine} (Unix shell quoting issues?)` : messageLine
      const gap = ' '.repeat(i === 0 ? Math.max(0, column) : 0)
      yield* writeError(
        process,
        `jq: error: ${description} at <top-level>, line ${line}:\n${text}${gap}\n`,
      )
    }
  }
  yield* writeError(process, `jq: ${count} compile error${count === 1 ? '' : 's'}\n`)
  return undefined
}

/** Runs a filter on every input value, prints the results and determines jq's exit code. */
class FilterRunner {
  readonly #process: Process
  readonly #options: JqOptions
  readonly #input: JqInput
  readonly #interpreter: JqInterpreter
  #lastResult: Json | undefined

  constructor(process: Process, options: JqOptions, memory: MemoryTracker) {
    const { flags } = options
    this.#process = process
    this.#options = options
    this.#input = new JqInput(process, options.files, {
      isRaw: flags.has('raw-input'),
      isSlurp: flags.has('slurp'),
    })
    this.#interpreter = new JqInterpreter({
      process,
      memory,
      next: () => this.#input.next(),
      name: () => this.#input.name,
      line: () => this.#input.line,
    })
  }

  *runAll(node: Node, named: ReadonlyMap<string, Json>): Task<number> {
    const { flags } = this.#options
    let code = 0
    try {
      if (flags.has('null-input')) code = yield* this.#runOnValue(node, null, named)
      else {
        for (
          let value = yield* this.#input.next();
          value !== undefined;
          value = yield* this.#input.next()
        ) {
          code = (yield* this.#runOnValue(node, value, named)) || code
        }
      }
    } catch (error) {
      if (error instanceof Halt) return yield* this.#handleHalt(error)
      if (!(error instanceof JsonParseError)) throw error
      yield* writeError(this.#process, `jq: parse error: ${error.message}\n`)
      return exitRuntimeError
    }
    if (code === 0 && this.#input.hasFailed) return exitUsageError
    if (code !== 0 || !flags.has('exit-status')) return code
    if (this.#lastResult === undefined) return exitNoResult
    return isTrue(this.#lastResult) ? 0 : 1
  }

  *#runOnValue(node: Node, value: Json, named: ReadonlyMap<string, Json>): Task<number> {
    try {
      yield* this.#interpreter.results(node, value, named, (result) => this.#print(result))
      return 0
    } catch (error) {
      if (!(error instanceof JqError)) throw error
      const fileName = this.#options.flags.has('null-input') ? '<unknown>' : this.#input.name
      const location = fileName === '<unknown>' ? fileName : `${fileName}:${this.#input.line}`
      const { value: thrown } = error
      const detail =
        typeof thrown === 'string' ? `: ${thrown}` : ` (not a string): ${formatJson(thrown)}`
      yield* writeError(this.#process, `jq: error (at ${location})${detail}\n`)
      return exitRuntimeError
    }
  }

  *#print(value: Json): Task<void> {
    const { flags, indent } = this.#options
    this.#lastResult = value
    const isJoined = flags.has('join-output')
    const isRaw = isJoined || flags.has('raw-output') || flags.has('raw-output0')
    const isAscii = flags.has('ascii-output')
    const layout = {
      indent,
      isAscii,
      isSorted: flags.has('sort-keys'),
      isColoured: flags.has('color-output'),
    }
    const text = isRaw && typeof value === 'string' && !isAscii ? value : formatJson(value, layout)
    const end = isJoined ? '' : flags.has('raw-output0') ? '\0' : '\n'
    yield* this.#process.print(`${flags.has('seq') ? '\x1e' : ''}${text}${end}`)
  }

  *#handleHalt({ code, value }: Halt): Task<number> {
    if (value !== undefined) {
      yield* writeError(this.#process, typeof value === 'string' ? value : `${formatJson(value)}\n`)
    }
    return code
  }
}
