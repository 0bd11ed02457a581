// Executes the shell's syntax tree: dash's `evaltree`.
import type {
  AndOr,
  ArithmeticFor,
  Case,
  CommandNode,
  CompoundList,
  For,
  If,
  Pipeline,
  Select,
  Statement,
  TestExpression,
  While,
} from 'unbash'
import { type Task, wait } from '../../../sim/task'
import { isBusyLoop } from './busy-loop'
import { runSimple } from './command'
import { evaluateCondition } from './condition'
import { CommandFailure, LoopControl, ShellError } from './control'
import { fork } from './fork'
import { runOnFreshStack } from './fresh-stack'
import { matchEnds, parsePattern } from './pattern'
import { runPipeline, startBackground, startCoprocess } from './pipeline'
import { resolveExternal } from './program'
import { withRedirects } from './redirect'
import { runSelect } from './select'
import type { Shell } from './shell'
import { ShellSource } from './source'

type Node = Statement['command'] | CommandNode | CompoundList

export function* runStatements(shell: Shell, statements: readonly Statement[]): Task<number> {
  shell.status = statements.length === 0 ? 0 : shell.status
  for (const statement of statements) {
    shell.position = statement.pos
    yield* shell.beforeCommand()
    if (statement.background) shell.status = yield* startBackground(shell, statement)
    else yield* runNode(shell, statement.command)
  }
  return shell.status
}

/** Runs a command of any kind, and stores its exit code as `$?`. */
export function* runNode(shell: Shell, node: Node): Task<number> {
  const needsFreshStack = ++shell.nesting % levelsPerStack === 0
  try {
    const task = evaluateNode(shell, node)
    shell.status = yield* needsFreshStack ? runOnFreshStack(shell.process, task) : task
    return shell.status
  } finally {
    shell.nesting--
  }
}

/**
 * The number of nested shell commands after which execution moves to a fresh JavaScript stack, to
 * avoid a stack overflow.
 */
const levelsPerStack = 50

function* evaluateNode(shell: Shell, node: Node): Task<number> {
  switch (node.type) {
    case 'Command': {
      const code = yield* runSimple(shell, node)
      shell.pipeStatus = [`${code}`]
      return yield* checkStatus(shell, code)
    }
    case 'Pipeline':
      return yield* runPiped(shell, node)
    case 'AndOr':
      return yield* runAndOr(shell, node)
    case 'CompoundList':
      return yield* shell.run(node.commands)
    case 'BraceGroup':
      return yield* shell.run(node.body.commands)
    case 'Subshell':
      return yield* checkStatus(shell, yield* runPipeline(shell, [node], []))
    case 'If':
      return yield* runIf(shell, node)
    case 'While':
      return yield* runWhile(shell, node)
    case 'For':
      return yield* runFor(shell, node)
    case 'ArithmeticFor':
      return yield* runArithmeticFor(shell, node)
    case 'Select':
      return yield* runSelectLoop(shell, node)
    case 'Case':
      return yield* runCase(shell, node)
    case 'Redirected':
      return yield* withRedirects(shell, node.redirects, () => runNode(shell, node.command))
    case 'Function': {
      const { source } = shell
      const text = source.text.slice(node.body.pos, node.body.end)
      const body = node.body as Statement['command']
      shell.functions.set(node.name.value, { body, source, text })
      return 0
    }
    case 'TestCommand':
      if (shell.dialect === 'dash') return yield* checkStatus(shell, yield* shell.runWords(['[[']))
      return yield* checkStatus(shell, yield* runTestCommand(shell, node.expression))
    case 'ArithmeticCommand':
      if (shell.dialect !== 'bash') {
        // Ash and dash parse `((…))` as two nested subshells.
        const child = fork(shell, (forked) => {
          forked.isArithmetic = true
          return forked.runText(new ShellSource(node.body))
        })
        return yield* checkStatus(shell, yield* wait(child.exited))
      }
      return yield* checkStatus(shell, (yield* shell.calculate(node.body)) === 0n ? 1 : 0)
    case 'Coproc':
      if (shell.dialect !== 'bash')
        return yield* checkStatus(shell, yield* shell.runWords(['coproc']))
      return startCoprocess(shell, node)
  }
}

function* runTestCommand(shell: Shell, expression: TestExpression): Task<number> {
  try {
    return (yield* evaluateCondition(shell, expression)) ? 0 : 1
  } catch (thrown) {
    if (thrown instanceof CommandFailure) return thrown.code
    throw thrown
  }
}

/**
 * Stores an exit code. On failure, runs the ERR trap and applies `set -e`, unless the command is a
 * condition.
 */
function* checkStatus(shell: Shell, code: number): Task<number> {
  shell.status = code
  if (code !== 0 && shell.conditionDepth === 0) yield* shell.handleFailure(code)
  return code
}

/** Runs a command as a condition, whose failure triggers neither `set -e` nor the ERR trap. */
function* runAsCondition(shell: Shell, node: Node): Task<number> {
  shell.conditionDepth++
  try {
    return yield* runNode(shell, node)
  } finally {
    shell.conditionDepth--
  }
}

function* runPiped(shell: Shell, node: Pipeline): Task<number> {
  const isNegated = node.prefixes.filter(({ type }) => type === 'Negation').length % 2 === 1
  const time = node.prefixes.find((prefix) => prefix.type === 'Time')
  if (time && shell.dialect === 'dash' && resolveExternal(shell, ['time']) instanceof ShellError) {
    return yield* checkStatus(shell, yield* shell.runWords(['time']))
  }
  const startedAt = shell.process.computer.now()
  const [only] = node.commands
  let code = 0
  if (node.commands.length > 1) {
    if (isNegated) shell.conditionDepth++
    try {
      code = yield* checkStatus(shell, yield* runPipeline(shell, node.commands, node.operators))
    } finally {
      if (isNegated) shell.conditionDepth--
    }
  } else if (only) code = yield* isNegated ? runAsCondition(shell, only) : runNode(shell, only)
  if (time) yield* shell.printError(timesSince(shell, startedAt, time.posix !== undefined))
  return isNegated ? (code === 0 ? 1 : 0) : code
}

/** Formats the output of `time`, which is a keyword in bash and a program for the other shells. */
function timesSince(shell: Shell, startedAt: number, isPosix: boolean): string {
  const elapsed = (shell.process.computer.now() - startedAt) / 1_000_000
  if (isPosix) return `real ${elapsed.toFixed(2)}\nuser 0.00\nsys 0.00\n`
  const minutes = Math.floor(elapsed / 60)
  const rest = elapsed - minutes * 60
  if (shell.dialect !== 'bash') {
    return `real\t${minutes}m ${rest.toFixed(2)}s\nuser\t0m 0.00s\nsys\t0m 0.00s\n`
  }
  return `\nreal\t${minutes}m${rest.toFixed(3)}s\nuser\t0m0.000s\nsys\t0m0.000s\n`
}

function* runAndOr(shell: Shell, node: AndOr): Task<number> {
  let code = 0
  for (const [position, command] of node.commands.entries()) {
    const operator = node.operators[position - 1]
    if (operator && (operator === '&&') !== (code === 0)) continue
    const isLast = position === node.commands.length - 1
    code = yield* isLast ? runNode(shell, command) : runAsCondition(shell, command)
  }
  return code
}

function* runIf(shell: Shell, node: If): Task<number> {
  if ((yield* runAsCondition(shell, node.clause)) === 0) return yield* runNode(shell, node.then)
  for (const { clause, then } of node.elif) {
    if ((yield* runAsCondition(shell, clause)) === 0) return yield* runNode(shell, then)
  }
  return node.else ? yield* runNode(shell, node.else) : 0
}

/** Runs one iteration of a loop's body. Returns false if `break` ended the loop. */
function* runIteration(shell: Shell, body: () => Task<unknown>): Task<boolean> {
  shell.loops++
  try {
    yield* body()
    return true
  } catch (thrown) {
    if (!(thrown instanceof LoopControl)) throw thrown
    if (thrown.levels > 1 && shell.loops > 1) {
      thrown.levels--
      throw thrown
    }
    shell.status = 0
    return thrown.kind === 'continue'
  } finally {
    shell.loops--
  }
}

/** The iterations after which a loop is first checked for being a busy loop, and again. */
const busyCheckInterval = 64

const spins = (shell: Shell, loop: While | ArithmeticFor, iterations: number): boolean =>
  iterations % busyCheckInterval === 0 && isBusyLoop(shell, loop)

function* runWhile(shell: Shell, node: While): Task<number> {
  let code = 0
  let continues = true
  for (let count = 1; continues; count++) {
    let isOver = false
    continues = yield* runIteration(shell, function* () {
      const test = yield* runAsCondition(shell, node.clause)
      isOver = (test === 0) === (node.kind === 'until')
      if (!isOver) code = yield* runNode(shell, node.body)
    })
    if (isOver) return code
    if (continues && spins(shell, node, count)) yield* wait(shell.process.spin())
  }
  return 0
}

function* runFor(shell: Shell, node: For): Task<number> {
  const words = node.wordlist ? yield* shell.expandWords(node.wordlist) : shell.parameters
  const name = node.name.value
  if (!/^[A-Za-z_]\w*$/.test(name)) {
    throw shell.newError('badLoopName', name, shell.dialect === 'bash' ? 1 : 2)
  }
  let code = 0
  for (const word of words) {
    const continues = yield* runIteration(shell, function* () {
      if (shell.dialect === 'bash' && shell.options.has('xtrace')) {
        yield* shell.trace(['for', node.name.value, 'in', ...words])
      }
      shell.assign(node.name.value, undefined, word)
      code = yield* runNode(shell, node.body)
    })
    if (!continues) return 0
  }
  return code
}

function* runArithmeticFor(shell: Shell, node: ArithmeticFor): Task<number> {
  const textOf = (part: ArithmeticFor['test']) =>
    part ? shell.source.text.slice(part.pos, part.end) : undefined
  yield* shell.calculate(textOf(node.initialize) ?? '')
  const test = textOf(node.test) ?? '1'
  let code = 0
  for (let count = 1; (yield* shell.calculate(test)) !== 0n; count++) {
    const continues = yield* runIteration(shell, function* () {
      code = yield* runNode(shell, node.body)
    })
    if (!continues) return 0
    yield* shell.calculate(textOf(node.update) ?? '')
    if (spins(shell, node, count)) yield* wait(shell.process.spin())
  }
  return code
}

function* runSelectLoop(shell: Shell, node: Select): Task<number> {
  const words = node.wordlist ? yield* shell.expandWords(node.wordlist) : shell.parameters
  return yield* runSelect(shell, { name: node.name.value, words }, () =>
    runIteration(shell, () => runNode(shell, node.body)),
  )
}

function* runCase(shell: Shell, node: Case): Task<number> {
  const text = yield* shell.expandText(node.word)
  let code = 0
  let fallsThrough = false
  for (const { pattern, body, terminator } of node.items) {
    let isMatch = fallsThrough
    for (const word of isMatch ? [] : pattern) {
      const parsed = parsePattern(yield* shell.expandPattern(word))
      if (matchEnds(parsed, text).at(-1) === text.length) {
        isMatch = true
        break
      }
    }
    if (!isMatch) continue
    code = yield* runNode(shell, body)
    if (terminator === ';&') fallsThrough = true
    else if (terminator === ';;&') fallsThrough = false
    else return code
  }
  return code
}
