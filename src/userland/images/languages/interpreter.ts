import type { Task } from '../../../sim/task'
import { textOf } from '../../files/bytes'
import type { Process, Program } from '../../shell/process'
import { readAll } from '../../shell/streams'
import { lines } from '../servers/lines'
import { fileServerOfPython } from './http-server'
import { printedPi } from './pi'
import { serveScript } from './script-server'
import { readSteps, runSteps } from './statements'

export interface Interpreter {
  readonly language: 'python' | 'node' | 'ruby' | 'php' | 'perl'
  /** The output of `--version`. */
  readonly version: string
  /** The flag that takes inline code, such as `-c`, `-e` or `-r`. */
  readonly codeFlag: string
  readonly banner: string
  readonly prompt: string
  /** Returns the interpreter's error message and exit code for a script file that doesn't exist. */
  readonly missing: (path: string) => readonly [text: string, code: number]
}

/**
 * Creates a language interpreter that runs simple scripts and guesses the behavior of all others.
 * Without a script it reads stdin, which a pod doesn't have by default, so it exits immediately.
 */
export function interpreter(about: Interpreter): Program {
  const { language, codeFlag } = about
  return function* (process) {
    const args = process.args.slice(1)
    if (/^(--version|-V|-v)$/.test(args[0] ?? '')) {
      yield* process.print(`${about.version}\n`)
      return 0
    }
    const pi = printedPi(args)
    if (language === 'perl' && pi !== undefined) {
      yield* process.print(`${pi}\n`)
      return 0
    }
    while (/^-[uBEsSOw]+$/.test(args[0] ?? '') && args[0] !== codeFlag) args.shift()
    const [first, second = ''] = args
    if (language === 'python' && first === '-m') {
      if (second === 'http.server') return yield* fileServerOfPython(process, args.slice(2))
      return yield* serveScript(process, '')
    }
    const flag = args.findIndex((arg) => /^-\w+$/.test(arg) && arg.endsWith(codeFlag.slice(1)))
    if (flag >= 0) return yield* runCode(process, args[flag + 1] ?? '', language)
    const path = args.find((arg) => !arg.startsWith('-'))
    if (path === undefined) return yield* converse(process, about)
    const script = language === 'node' && !process.files.exists(path) ? `${path}.js` : path
    const read = process.files.read(script)
    if (read.ok) return yield* runCode(process, textOf(read.value), language)
    const [text, code] = about.missing(path)
    yield* process.errors.write(text)
    return code
  }
}

function* runCode(process: Process, code: string, language: Interpreter['language']): Task<number> {
  const steps = readSteps(code, language)
  if (steps) return (yield* runSteps(process, steps)) ?? 0
  return yield* serveScript(process, code)
}

/** Runs the interpreter's REPL on a terminal. Without a terminal, runs all of stdin as a script. */
function* converse(process: Process, { banner, prompt, language }: Interpreter): Task<number> {
  if (!process.terminal) {
    const code = textOf(yield* readAll(process.input))
    return code.trim() === '' ? 0 : yield* runCode(process, code, language)
  }
  yield* process.print(banner)
  const next = lines(process.input)
  for (;;) {
    yield* process.print(prompt)
    const line = yield* next()
    if (line === undefined || /^\s*(exit|quit|\.exit)(\(\))?\s*;?$/.test(line)) return 0
    const steps = readSteps(line, language)
    if (steps) {
      const code = yield* runSteps(process, steps)
      if (code !== undefined) return code
    } else if (/^[\d\s+*/().-]+$/.test(line)) yield* process.print(`${sumOf(line)}\n`)
    else yield* process.print('simulated: only print, sleep, exit and sums are understood here\n')
  }
}

/** Evaluates an arithmetic expression such as `2 * (3 + 4)`, with standard operator precedence. */
function sumOf(text: string): number {
  const tokens = text.match(/\d+(?:\.\d+)?|[-+*/()]/g) ?? []
  let at = 0
  const atom = (): number => {
    const token = tokens[at++]
    if (token === '-') return -atom()
    if (token !== '(') return Number(token)
    const value = sum()
    at++
    return value
  }
  const product = (): number => {
    let value = atom()
    while (tokens[at] === '*' || tokens[at] === '/')
      value = tokens[at++] === '*' ? value * atom() : value / atom()
    return value
  }
  const sum = (): number => {
    let value = product()
    while (tokens[at] === '+' || tokens[at] === '-')
      value += tokens[at++] === '+' ? product() : -product()
    return value
  }
  return sum()
}
