// A minimal interpreter for Python, Node.js, Ruby, PHP and Perl scripts that only print, sleep,
// loop forever and exit.
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { Process } from '../../shell/process'

type Language = 'python' | 'node' | 'ruby' | 'php' | 'perl'

/** One statement of a simple script. */
type Step =
  | { readonly kind: 'print'; readonly text: (process: Process) => string }
  | { readonly kind: 'sleep'; readonly seconds: number }
  | { readonly kind: 'exit'; readonly code: number }
  | { readonly kind: 'forever'; readonly steps: readonly Step[] }

const stepsMax = 1_000

/**
 * Parses a script that only prints, sleeps, loops forever and exits, as many scripts in examples
 * do. Undefined for any other script.
 */
export function readSteps(code: string, language: Language): readonly Step[] | undefined {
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
  const steps: Step[] = []
  for (let i = 0; i < lines.length && i < stepsMax; i++) {
    const line = lines[i] as string
    if (/^\s*while\s*(True|1|\(?true\)?|\(1\))\s*[:{]?\s*$/.test(line)) {
      const rest = lines.slice(i + 1).filter((one) => !/^\s*(\}|end)\s*$/.test(one))
      const inner = readSteps(rest.map((one) => one.trimStart()).join('\n'), language)
      return inner && inner.length > 0 ? [...steps, { kind: 'forever', steps: inner }] : undefined
    }
    if (/^\s/.test(line)) return undefined
    const step = readStep(line.replace(/;$/, ''), language)
    if (!step) return undefined
    if (step !== 'nothing') steps.push(step)
  }
  return steps
}

/**
 * Parses one statement. Returns `nothing` for an import, and undefined for an unsupported
 * statement.
 */
function readStep(line: string, language: Language): Step | 'nothing' | undefined {
  if (/^(import|from|require|use|const \w+ = require)\b/.test(line)) return 'nothing'
  const printed = /^(?:print|console\.log|puts|echo|say)(?:\s*\(([\s\S]*)\)|\s+([\s\S]+))$/.exec(
    line,
  )
  if (printed) {
    const text = readText(printed[1] ?? printed[2] ?? '', language)
    if (!text) return undefined
    const end = language === 'php' || language === 'perl' ? '' : '\n'
    return { kind: 'print', text: (process) => text(process) + end }
  }
  const slept = /^(?:time\.sleep|sleep)\s*\(?\s*([\d.]+)\s*\)?$/.exec(line)
  if (slept) return { kind: 'sleep', seconds: Number(slept[1]) }
  const ended = /^(?:sys\.exit|process\.exit|exit|quit)\s*\(?\s*(\d*)\s*\)?$/.exec(line)
  return ended ? { kind: 'exit', code: Number(ended[1] || 0) } : undefined
}

/**
 * Parses the argument of a print statement: string literals, numbers, environment variables and the
 * hostname, joined by `+` or commas. Undefined for any other expression.
 */
function readText(
  expression: string,
  language: Language,
): ((process: Process) => string) | undefined {
  const parts =
    expression.match(
      /(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`$]*`|\([^()]*\)|\[[^\]]*\]|[^'"`+,()[\]])+|[+,]/g,
    ) ?? []
  const texts: ((process: Process) => string)[] = []
  for (const part of parts) {
    const word = part.trim()
    if (word === ',') texts.push(() => (language === 'php' ? '' : ' '))
    if (word === '+' || word === ',' || word === '') continue
    const [, quoted] =
      /^(?:'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"|`([^`]*)`)$/.exec(word)?.map((one) => one) ?? []
    const text = /^['"`]/.test(word) && /^(['"`])[\s\S]*\1$/.test(word) ? word.slice(1, -1) : quoted
    const variable =
      /(?:environ(?:\.get)?\s*[[(]|getenv\(|process\.env\.?\[?|ENV\[)['"]?(\w+)/.exec(word)?.[1]
    if (text !== undefined && !/[$#]\{?\w/.test(text)) {
      const shown = text.replace(
        /\\([nt'"\\])/g,
        (_, sign: string) => ({ n: '\n', t: '\t' })[sign] ?? sign,
      )
      texts.push(() => shown)
    } else if (/^-?\d+(\.\d+)?$/.test(word)) texts.push(() => word)
    else if (variable) texts.push(({ variables }) => variables.get(variable) ?? 'None')
    else if (/gethostname\(\)|hostname\(\)/.test(word))
      texts.push(({ computer }) => computer.hostname)
    else return undefined
  }
  return (process) => texts.map((text) => text(process)).join('')
}

/**
 * Runs a script's statements. Returns the code of an exit statement, or undefined if the script
 * ends without one.
 */
export function* runSteps(process: Process, steps: readonly Step[]): Task<number | undefined> {
  for (const step of steps) {
    if (step.kind === 'print') yield* process.print(step.text(process))
    else if (step.kind === 'sleep') yield* wait(process.computer.sleep(seconds(step.seconds)))
    else if (step.kind === 'exit') return step.code
    else {
      for (;;) {
        const code = yield* runSteps(process, step.steps)
        if (code !== undefined) return code
        const rest = process.busy(100)
        if (rest) yield* wait(rest)
      }
    }
  }
  return undefined
}
