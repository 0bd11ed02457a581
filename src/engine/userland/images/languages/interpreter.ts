import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import { absolute } from '../../files/walk'
import type { Process, Program } from '../../shell/process'
import { readAll } from '../../shell/streams'
import { printGap } from '../servers/gaps'
import { newLineReader } from '../servers/lines'
import { pythonHttpServer } from './http-server'
import { piScriptOutput } from './pi'
import { createVenv, pip } from './pip'
import { serveScript } from './script-server'
import { parseSimpleScript, runStatements } from './statements'

export interface InterpreterOptions {
  readonly language: 'python' | 'node' | 'ruby' | 'php' | 'perl'
  /** The output of `--version`. */
  readonly version: string
  /** The flag that takes inline code, such as `-c`, `-e` or `-r`. */
  readonly codeFlag: string
  readonly banner: string
  readonly prompt: string
  /** Returns the interpreter's error message and exit code for a script file that doesn't exist. */
  readonly missing: (path: string, absolutePath: string) => readonly [text: string, code: number]
}

const flagWithValue = /^(-[drWX]|--(require|import|loader|env-file))$/

/**
 * Creates a language interpreter that runs simple scripts and guesses the behavior of all others.
 * Without a script it reads stdin, which a pod doesn't have by default, so it exits immediately.
 */
export function interpreter(options: InterpreterOptions): Program {
  const { language, codeFlag } = options
  return function* (process) {
    const args = process.args.slice(1)
    if (/^(--version|-V|-v)$/.test(args[0] ?? '')) {
      yield* process.print(`${options.version}\n`)
      return 0
    }
    const pi = piScriptOutput(args)
    if (language === 'perl' && pi !== undefined) {
      yield* process.print(`${pi}\n`)
      return 0
    }
    while (/^-[uBEsSOw]+$/.test(args[0] ?? '') && args[0] !== codeFlag) args.shift()
    const [first, second = ''] = args
    if (language === 'python' && first === '-m') {
      if (second === 'http.server') return yield* pythonHttpServer(process, args.slice(2))
      if (second === 'pip') return yield* pip(process, args.slice(2))
      if (second === 'venv') return createVenv(process, args.slice(2))
      return yield* serveScript(process, '')
    }
    if (language === 'php' && process.args.includes('-S')) return yield* serveScript(process, '')
    const isCodeFlag = (arg = '') => /^-\w+$/.test(arg) && arg.endsWith(codeFlag.slice(1))
    const isOperand = (arg: string, before = '') => arg[0] !== '-' && !flagWithValue.test(before)
    const at = args.findIndex((arg, i) => isCodeFlag(args[i - 1]) || isOperand(arg, args[i - 1]))
    const path = args[at]
    if (path === undefined) return yield* runRepl(process, options)
    if (isCodeFlag(args[at - 1])) return yield* runCode(process, path, language)
    const { files, computer } = process
    const script = language === 'node' && files.exists(`${path}.js`) ? `${path}.js` : path
    const read = files.read(script)
    if (read.ok) return yield* runCode(process, textOf(read.value), language)
    const fullPath = absolute(files.cwd.replace(/\/$/, ''), path)
    // A directory has a main file, and only JavaScript is the output of a skipped compilation.
    if (files.exists(path) || (language === 'node' && computer.fallback?.noteMissingFile(fullPath)))
      return yield* serveScript(process, '')
    const [text, code] = options.missing(path, fullPath)
    yield* process.errors.write(text)
    return code
  }
}

function* runCode(
  process: Process,
  code: string,
  language: InterpreterOptions['language'],
): Task<number> {
  const steps = parseSimpleScript(code, language)
  if (steps) return (yield* runStatements(process, steps)) ?? 0
  return yield* serveScript(process, code)
}

/** Runs the interpreter's REPL on a terminal. Without a terminal, runs all of stdin as a script. */
function* runRepl(
  process: Process,
  { banner, prompt, language }: InterpreterOptions,
): Task<number> {
  if (!process.terminal) {
    const code = textOf(yield* readAll(process.input))
    return code.trim() === '' ? 0 : yield* runCode(process, code, language)
  }
  yield* process.print(banner)
  const readLine = newLineReader(process.input)
  for (;;) {
    yield* process.print(prompt)
    const line = yield* readLine()
    if (line === undefined || /^\s*(exit|quit|\.exit)(\(\))?\s*;?$/.test(line)) return 0
    const steps = parseSimpleScript(line, language)
    if (steps) {
      const code = yield* runStatements(process, steps)
      if (code !== undefined) return code
    } else if (/^[\d\s+*/().-]+$/.test(line)) yield* process.print(`${evaluateArithmetic(line)}\n`)
    else
      yield* printGap(
        process,
        refusedGap(
          'operand',
          line,
          'simulated: only print, sleep, exit and sums are understood here\n',
        ),
      )
  }
}

/** Evaluates an arithmetic expression such as `2 * (3 + 4)`, with standard operator precedence. */
function evaluateArithmetic(text: string): number {
  const tokens = text.match(/\d+(?:\.\d+)?|[-+*/()]/g) ?? []
  let index = 0
  const atom = (): number => {
    const token = tokens[index++]
    if (token === '-') return -atom()
    if (token !== '(') return Number(token)
    const value = sum()
    index++
    return value
  }
  const product = (): number => {
    let value = atom()
    while (tokens[index] === '*' || tokens[index] === '/')
      value = tokens[index++] === '*' ? value * atom() : value / atom()
    return value
  }
  const sum = (): number => {
    let value = product()
    while (tokens[index] === '+' || tokens[index] === '-')
      value += tokens[index++] === '+' ? product() : -product()
    return value
  }
  return sum()
}
