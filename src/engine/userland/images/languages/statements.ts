// A minimal interpreter for Python, Node.js, Ruby, PHP and Perl scripts that only print, sleep,
// loop forever and exit. Python scripts may also branch on environment variables.
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { spinForever } from '../../shell/cpu/spin'
import type { Process } from '../../shell/process'
import { type Condition, type ConditionOperand, parseCondition, parseOperand } from './conditions'

type Language = 'python' | 'node' | 'ruby' | 'php' | 'perl'

/** One statement of a simple script. */
type Statement =
  | { readonly kind: 'print'; readonly text: (process: Process) => string }
  | { readonly kind: 'sleep'; readonly seconds: number }
  | { readonly kind: 'exit'; readonly code: number }
  | { readonly kind: 'forever'; readonly steps: readonly Statement[] }
  | { readonly kind: 'if'; readonly branches: Branch[] }

interface Branch {
  readonly condition: Condition
  readonly steps: Statement[]
}

const statementsMax = 1_000
/** Matches an endless loop without a body on one line, such as `while True: pass`. */
const emptyLoop = /^(while ?(True|1|\((true|1)\)) ?(: ?pass|\{ ?\}|;)|1 while 1|loop ?\{ ?\});?$/

/**
 * Parses a script that only prints, sleeps, loops forever and exits, as many scripts in examples
 * do. Undefined for any other script.
 */
export function parseSimpleScript(
  code: string,
  language: Language,
): readonly Statement[] | undefined {
  const lines = code
    .split('\n')
    .flatMap((line) =>
      /^\s*(while|for)\b/.test(line)
        ? line
        : line
            .split(/;(?=(?:[^'"]*['"][^'"]*['"])*[^'"]*$)/)
            .map((part, i) => (i === 0 ? part : part.trimStart())),
    )
    .map((line) => line.replace(/\s+(#|\/\/)\s.*$/, '').trimEnd())
    .filter((line) => line.trim() !== '' && !/^\s*(#|\/\/|<\?php|\?>)/.test(line))
  const steps: Statement[] = []
  const names = new Map<string, ConditionOperand>()
  for (let i = 0; i < lines.length && i < statementsMax; i++) {
    const line = lines[i] as string
    if (emptyLoop.test(line)) return [...steps, { kind: 'forever', steps: [] }]
    if (/^\s*while\s*(True|1|\(?true\)?|\(1\))\s*[:{]?\s*$/.test(line)) {
      const rest = lines.slice(i + 1).filter((line) => !/^\s*(\}|end)\s*$/.test(line))
      const indent = rest[0]?.search(/\S/) ?? 0
      const body = rest.map((item) => item.slice(Math.min(indent, item.search(/\S/))))
      const inner = parseSimpleScript(body.join('\n'), language)
      return inner ? [...steps, { kind: 'forever', steps: inner }] : undefined
    }
    if (language === 'python' && addPythonLine(line, steps, names)) continue
    const last = steps.at(-1)
    const block = /^\s/.test(line) ? last?.kind === 'if' && last.branches.at(-1)?.steps : steps
    const step = parseStatement(line.trim().replace(/;$/, ''), language)
    if (!block || !step) return undefined
    if (step !== 'nothing') block.push(step)
  }
  return steps
}

/**
 * Adds an unindented assignment to `names`, or an `if`, `elif` or `else` line to `steps`. Returns
 * false for any other line.
 */
function addPythonLine(
  line: string,
  steps: Statement[],
  names: Map<string, ConditionOperand>,
): boolean {
  const [, name, value = ''] = /^(\w+) *= *(.+)$/.exec(line) ?? []
  const operand = name && parseOperand(value, names)
  if (name && operand) names.set(name, operand)
  if (name) return Boolean(operand)
  const [, keyword, test = ''] = /^(if|elif) (.+):$/.exec(line) ?? []
  const condition = line === 'else:' ? () => true : keyword && parseCondition(test, names)
  if (!condition) return false
  if (keyword === 'if') steps.push({ kind: 'if', branches: [] })
  const last = steps.at(-1)
  if (last?.kind === 'if') last.branches.push({ condition, steps: [] })
  return last?.kind === 'if'
}

/**
 * Parses one statement. Returns `nothing` for an import or `pass`, and undefined for an unsupported
 * statement.
 */
function parseStatement(line: string, language: Language): Statement | 'nothing' | undefined {
  // A file of the user's own may start a server when it is imported.
  if (/^(import|from|require|use|const \w+ = require)\b(?!.*['"]\.)/.test(line)) return 'nothing'
  if (line === 'pass') return 'nothing'
  const printMatch = /^(?:print|console\.log|puts|echo|say)(?:\s*\(([\s\S]*)\)|\s+([\s\S]+))$/.exec(
    line,
  )
  if (printMatch) {
    const text = parsePrintArgument(printMatch[1] ?? printMatch[2] ?? '', language)
    if (!text) return undefined
    const end = language === 'php' || language === 'perl' ? '' : '\n'
    return { kind: 'print', text: (process) => text(process) + end }
  }
  const sleepMatch = /^(?:time\.sleep|sleep)\s*\(?\s*([\d.]+)\s*\)?$/.exec(line)
  if (sleepMatch) return { kind: 'sleep', seconds: Number(sleepMatch[1]) }
  const exitMatch = /^(?:sys\.exit|process\.exit|exit|quit)\s*\(?\s*(\d*)\s*\)?$/.exec(line)
  return exitMatch ? { kind: 'exit', code: Number(exitMatch[1] || 0) } : undefined
}

/**
 * Parses the argument of a print statement: string literals, numbers, environment variables and the
 * hostname, joined by `+` or commas, or a sum of integers. Undefined for any other expression.
 */
function parsePrintArgument(
  expression: string,
  language: Language,
): ((process: Process) => string) | undefined {
  if (/^\s*\d{1,15}(\s*\+\s*\d{1,15})+\s*$/.test(expression)) {
    const sum = expression.split('+').reduce((total, term) => total + Number(term), 0)
    return () => String(sum)
  }
  const parts =
    expression.match(
      /(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`$]*`|\([^()]*\)|\[[^\]]*\]|[^'"`+,()[\]])+|[+,]/g,
    ) ?? []
  const evaluators: ((process: Process) => string)[] = []
  for (const [index, part] of parts.entries()) {
    const token = part.trim()
    if (token === ',') evaluators.push(() => (language === 'php' ? '' : ' '))
    if (token === '+' || token === ',' || token === '') continue
    const [, quoted] =
      /^(?:'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"|`([^`]*)`)$/.exec(token)?.map((item) => item) ??
      []
    const text =
      /^['"`]/.test(token) && /^(['"`])[\s\S]*\1$/.test(token) ? token.slice(1, -1) : quoted
    const variable =
      /(?:environ(?:\.get)?\s*[[(]|getenv\(|process\.env\.?\[?|ENV\[)['"]?(\w+)/.exec(token)?.[1]
    if (text !== undefined && !/[$#]\{?\w/.test(text)) {
      const unescaped = text.replace(
        /\\([nt'"\\])/g,
        (_, char: string) => ({ n: '\n', t: '\t' })[char] ?? char,
      )
      evaluators.push(() => unescaped)
    } else if (/^-?\d+(\.\d+)?$/.test(token)) {
      // Only JavaScript appends a number to a string.
      const isAppended = parts[index - 1] === '+'
      if (isAppended ? language !== 'node' : parts[index + 1] === '+') return undefined
      evaluators.push(() => token)
    } else if (variable) evaluators.push(({ variables }) => variables.get(variable) ?? 'None')
    else if (/gethostname\(\)|hostname\(\)/.test(token))
      evaluators.push(({ computer }) => computer.hostname)
    else return undefined
  }
  return (process) => evaluators.map((text) => text(process)).join('')
}

/**
 * Runs a script's statements. Returns the code of an exit statement, or undefined if the script
 * ends without one.
 */
export function* runStatements(
  process: Process,
  steps: readonly Statement[],
): Task<number | undefined> {
  for (const step of steps) {
    if (step.kind === 'print') yield* process.print(step.text(process))
    else if (step.kind === 'sleep') yield* wait(process.computer.sleep(seconds(step.seconds)))
    else if (step.kind === 'exit') return step.code
    else if (step.kind === 'if') {
      const branch = step.branches.find(({ condition }) => condition(process))
      const code = yield* runStatements(process, branch?.steps ?? [])
      if (code !== undefined) return code
    } else if (step.steps.length === 0) yield* spinForever(process)
    else {
      for (;;) {
        const code = yield* runStatements(process, step.steps)
        if (code !== undefined) return code
        const yielded = process.busy(100)
        if (yielded) yield* wait(yielded)
      }
    }
  }
  return undefined
}
