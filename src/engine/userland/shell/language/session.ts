import type { Statement } from 'unbash'
import type { Task } from '../../../sim/task'
import { type Bytes, textOf } from '../../../std/bytes'
import { recordError } from '../../../std/gap'
import { jobLine } from './builtins/jobs'
import { Interrupted, ShellError } from './control'
import { handleThrown, reportSyntaxError } from './errors'
import { addToHistory, findEvent } from './history'
import { expandHistory } from './history-expansion'
import { isDone } from './jobs'
import { recordLine } from './line-recording'
import { prompt } from './prompt'
import type { Shell } from './shell'
import { isComplete, parseSource, ShellSource } from './source'

/** Runs a complete script, up to the first line with a syntax error. */
export function* runSource(shell: Shell, source: ShellSource, isLast = false): Task<number> {
  shell.source = source
  const { statements, syntaxError } = parseSource(source, shell.dialect)
  // After a recoverable error, bash skips the rest of that line and continues with the next.
  let skippedLine = -1
  for (const [position, statement] of statements.entries()) {
    if (skippedLine >= 0 && source.lineAt(statement.pos) === skippedLine) continue
    const isEnd = isLast && !syntaxError && position === statements.length - 1
    shell.isLast = isEnd && canReplaceShell(shell, statement)
    try {
      yield* shell.run([statement])
    } catch (thrown) {
      const continues =
        shell.dialect === 'bash' && thrown instanceof ShellError && thrown.isRecoverable
      if (!continues || shell.mode === 'text') throw thrown
      shell.status = yield* handleThrown(shell, thrown)
      skippedLine = source.lineAt(statement.pos)
    }
  }
  if (!syntaxError) return statements.length === 0 ? 0 : shell.status
  yield* reportSyntaxError(shell, source, syntaxError)
  shell.status = 2
  return 2
}

/** Whether the last command of `sh -c` can replace the shell. Dash never does this. */
function canReplaceShell(shell: Shell, { command, background }: Statement): boolean {
  const isPlain = command.type === 'Command' && !background
  return isPlain && shell.dialect !== 'dash' && shell.traps.all.length === 0
}

/**
 * Reads commands from standard input, and runs each complete command before reading the next line.
 */
export function* runInput(shell: Shell): Task<number> {
  let text = ''
  let linesBefore = 0
  for (;;) {
    if (shell.isInteractive) yield* showPrompt(shell, text !== '')
    const line = yield* readLine(shell)
    if (line === undefined) {
      // Ctrl+C discards the input typed so far.
      yield* shell.printError('\n')
      shell.status = 130
      linesBefore += linesIn(text)
      text = ''
      continue
    }
    if (line === '' && text === '') {
      if (shell.isInteractive && !shell.onPrompt) {
        yield* shell.printError(shell.dialect === 'bash' ? 'exit\n' : '\n')
      }
      return shell.status
    }
    const expanded = yield* expandLine(shell, textOf(line), text)
    if (expanded === undefined) continue
    text += expanded
    if (line !== '' && !isComplete(text)) continue
    if (shell.options.has('history')) shell.history = addToHistory(shell.history, text)
    const typed = shell.isInteractive ? text.trim() : undefined
    if (typed !== undefined) shell.process.computer.onCommandLine?.(typed)
    const source = new ShellSource(text, linesBefore)
    linesBefore += linesIn(text)
    text = ''
    const run = runInputCommand(shell, source)
    const continues = yield* typed ? recordLine(shell, typed, run) : run
    if (!continues) return shell.status
  }
}

/**
 * Applies history expansion, and prints the line if that changed it. Undefined after an error, which
 * discards the line.
 */
function* expandLine(shell: Shell, line: string, earlierLines: string): Task<string | undefined> {
  if (!shell.options.has('histexpand') || !shell.options.has('history')) return line
  const expanded = expandHistory(line, (event) => findEvent(shell.history, event), earlierLines)
  if (typeof expanded !== 'string') {
    yield* shell.reportError(recordError(shell.process.computer, expanded.error))
    return undefined
  }
  if (expanded !== line) yield* shell.printError(expanded)
  return expanded
}

const blockBytes = 1_024

function linesIn(text: string): number {
  return text.split('\n').length - 1
}

/**
 * Runs one complete command from the input. Returns false if the shell must exit because of a
 * syntax error.
 */
function* runInputCommand(shell: Shell, source: ShellSource): Task<boolean> {
  try {
    yield* runSource(shell, source)
    const hasSyntaxError = parseSource(source, shell.dialect).syntaxError !== undefined
    return !hasSyntaxError || shell.isInteractive
  } catch (thrown) {
    if (!shell.isInteractive || !(thrown instanceof ShellError || thrown instanceof Interrupted)) {
      throw thrown
    }
    shell.depth = 0
    shell.conditionDepth = 0
    shell.loops = 0
    if (thrown instanceof Interrupted && !shell.onPrompt) yield* shell.printError('\n')
    shell.status = yield* handleThrown(shell, thrown)
    return true
  }
}

/** Reports the jobs that have finished since the last prompt, then prints the prompt. */
function* showPrompt(shell: Shell, isUnfinished: boolean): Task<void> {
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
 * Reads a line, including its newline. Returns `''` at end of input, and undefined on Ctrl+C. Bash
 * leaves the input after the line for the commands that it runs; ash and dash keep it in their own
 * buffer.
 */
function* readLine(shell: Shell): Task<Bytes | undefined> {
  const input = shell.descriptors.get(0)?.input
  if (!input) return ''
  let line = ''
  for (;;) {
    const ahead = shell.readAhead
    shell.readAhead = ''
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
    if (shell.dialect === 'bash') input.unread(rest)
    else shell.readAhead = rest
    return line
  }
}
