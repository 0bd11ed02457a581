import type { Statement } from 'unbash'
import type { Task } from '../../../sim/task'
import { type Bytes, textOf } from '../../files/bytes'
import { jobLine } from './builtins/jobs'
import { codeOf, complainOfSyntax } from './complaint'
import { Fault, Interrupted } from './control'
import { isDone } from './jobs'
import { prompt } from './prompt'
import type { Shell } from './shell'
import { isComplete, readSource, Source } from './source'

/** Runs a text that is there as a whole, up to the first line that says nothing. */
export function* runSource(shell: Shell, source: Source, isLast = false): Task<number> {
  shell.source = source
  const { statements, fault } = readSource(source, shell.dialect)
  // What comes after a fault of this kind on the same line is given up, the next line is not.
  let givenUp = -1
  for (const [position, statement] of statements.entries()) {
    if (givenUp >= 0 && source.lineAt(statement.pos) === givenUp) continue
    const isEnd = isLast && !fault && position === statements.length - 1
    shell.isLast = isEnd && mayGiveWay(shell, statement)
    try {
      yield* shell.run([statement])
    } catch (thrown) {
      const goesOn = shell.dialect === 'bash' && thrown instanceof Fault && thrown.isMild
      if (!goesOn || shell.mode === 'text') throw thrown
      shell.status = yield* codeOf(shell, thrown)
      givenUp = source.lineAt(statement.pos)
    }
  }
  if (!fault) return statements.length === 0 ? 0 : shell.status
  yield* complainOfSyntax(shell, source, fault)
  shell.status = 2
  return 2
}

/** The last command of `sh -c` takes the place of the shell, but not in dash. */
function mayGiveWay(shell: Shell, { command, background }: Statement): boolean {
  const isPlain = command.type === 'Command' && !background
  return isPlain && shell.dialect !== 'dash' && shell.traps.all.length === 0
}

/** Runs commands as they come: each complete one before the next line is read. */
export function* runInput(shell: Shell): Task<number> {
  let text = ''
  let before = 0
  for (;;) {
    if (shell.isInteractive) yield* greet(shell, text !== '')
    const line = yield* readLine(shell)
    if (line === undefined) {
      // Ctrl+C: what was typed is forgotten.
      yield* shell.printError('\n')
      shell.status = 130
      before += linesIn(text)
      text = ''
      continue
    }
    if (line === '' && text === '') {
      if (shell.isInteractive && !shell.onPrompt) {
        yield* shell.printError(shell.dialect === 'bash' ? 'exit\n' : '\n')
      }
      return shell.status
    }
    text += textOf(line)
    if (line !== '' && !isComplete(text)) continue
    const source = new Source(text, before)
    before += linesIn(text)
    text = ''
    const goesOn = yield* runRead(shell, source)
    if (!goesOn) return shell.status
  }
}

const blockBytes = 1_024

function linesIn(text: string): number {
  return text.split('\n').length - 1
}

/** False: the shell ends by it. */
function* runRead(shell: Shell, source: Source): Task<boolean> {
  try {
    yield* runSource(shell, source)
    const isWrong = readSource(source, shell.dialect).fault !== undefined
    return !isWrong || shell.isInteractive
  } catch (thrown) {
    if (!shell.isInteractive || !(thrown instanceof Fault || thrown instanceof Interrupted)) {
      throw thrown
    }
    shell.depth = 0
    shell.tested = 0
    shell.loops = 0
    if (thrown instanceof Interrupted && !shell.onPrompt) yield* shell.printError('\n')
    shell.status = yield* codeOf(shell, thrown)
    return true
  }
}

/** Jobs that have ended since, then the prompt. */
function* greet(shell: Shell, isUnfinished: boolean): Task<void> {
  if (shell.onPrompt) {
    if (!isUnfinished) shell.onPrompt(shell.status)
    return
  }
  for (const job of shell.jobs.all.filter(isDone)) {
    if (shell.options.has('monitor')) yield* shell.printError(jobLine(shell, job))
    shell.jobs.remove(job)
  }
  yield* shell.printError(yield* prompt(shell, isUnfinished))
}

/**
 * With its line end; `''` is the end, undefined Ctrl+C. Bash leaves what comes after the line to the
 * commands that read; others have taken it already.
 */
function* readLine(shell: Shell): Task<Bytes | undefined> {
  const input = shell.descriptors.get(0)?.input
  if (!input) return ''
  let line = ''
  for (;;) {
    const ahead = shell.ahead
    shell.ahead = ''
    const part =
      ahead !== '' ? ahead : yield* input.readUnless(() => shell.traps.nextSignal(), blockBytes)
    if (part === undefined) {
      try {
        yield* shell.traps.runPending()
      } catch (thrown) {
        if (thrown instanceof Interrupted) return undefined
        throw thrown
      }
      continue
    }
    if (part === '') return line
    const end = part.indexOf('\n')
    line += end < 0 ? part : part.slice(0, end + 1)
    if (end < 0) continue
    const rest = part.slice(end + 1)
    if (shell.dialect === 'bash') input.giveBack(rest)
    else shell.ahead = rest
    return line
  }
}
