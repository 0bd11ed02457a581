import type { Assignment, Command, Redirection } from 'unbash'
import type { Task } from '../../../sim/task'
import { expandAlias, expandLiteralAlias } from './alias'
import { assign } from './assign'
import { builtinNamed, isSpecialBuiltin, reportBuiltinOptions } from './builtins'
import { Applet } from './builtins/applet'
import { CommandFailure, FunctionReturn, ShellError, ShellExit } from './control'
import { fork } from './fork'
import { closeProcessSubstitutions } from './process-substitution'
import { type RunProgramOptions, replaceShell, resolveExternal, runProgram } from './program'
import { withRedirects } from './redirect'
import type { Shell, ShellFunction } from './shell'
import type { Variable } from './variables'

/** Runs a simple command: a function, a builtin or a program. Bash's `execute_simple_command`. */
export function* runSimple(shell: Shell, node: Command): Task<number> {
  const literal = expandLiteralAlias(shell, node)
  if (literal) return yield* runSimple(shell, { ...copyCommand(node), ...literal })
  shell.position = node.pos
  const { isLast } = shell
  shell.isLast = false
  const aliased = expandAlias(shell, node)
  if (aliased !== undefined) return yield* aliased
  const bogusName = yield* bashOnlyAssignmentIn(shell, node)
  if (bogusName !== undefined) {
    yield* shell.reportError(shell.newError('notFound', bogusName, 127).text)
    return 127
  }
  if (shell.dialect === 'dash' && node.redirects.some(redirectsBothOutputs))
    return yield* runAsBackgroundInDash(shell, node)
  shell.substitutionStatus = undefined
  const words = yield* wordsOf(shell, node)
  const assignments = node.prefix.filter((part) => part.type === 'Assignment')
  const [name] = words
  if (name === undefined) {
    return yield* withRedirects(shell, node.redirects, () => assignAll(shell, assignments))
  }
  if (name === 'exec') return yield* runExec(shell, node, words.slice(1), assignments)
  const text = shell.source.text.slice(node.pos, node.end)
  const options = { declared: arrayAssignmentsIn(node), isLast, text }
  const run = () => runWords(shell, words, options)
  try {
    return yield* withRedirects(shell, node.redirects, () =>
      withAssignments(shell, assignments, name, run),
    )
  } finally {
    if (shell.substitutionDescriptors.length > 0) closeProcessSubstitutions(shell)
  }
}

/**
 * Outside bash, `x+=1` and `x[1]=2` are command names rather than assignments. Returns the first
 * such word, or undefined if there is none.
 */
function* bashOnlyAssignmentIn(shell: Shell, node: Command): Task<string | undefined> {
  if (shell.dialect === 'bash') return undefined
  for (const part of node.prefix) {
    if (part.type !== 'Assignment' || !(part.append || part.index) || part.value.type !== 'Word')
      continue
    const start = shell.source.text.slice(part.pos, part.value.pos)
    return start + (yield* shell.expandText(part.value))
  }
  return undefined
}

function redirectsBothOutputs(redirect: Redirection): boolean {
  return redirect.type === 'Redirect' && redirect.operator === '&>'
}

/**
 * Runs `command &>file` as dash parses it: a background command, followed by an empty command that
 * is redirected to the file.
 */
function* runAsBackgroundInDash(shell: Shell, node: Command): Task<number> {
  const others = node.redirects.filter((redirect) => !redirectsBothOutputs(redirect))
  const process = fork(shell, (child) =>
    runSimple(child, { ...copyCommand(node), redirects: others }),
  )
  const text = shell.source.text.slice(node.pos, node.end)
  shell.jobs.add([process], text.replace(/\s*&>[\s\S]*/, ''))
  shell.lastBackground = process.pid
  const files = node.redirects.flatMap((redirect) =>
    redirect.type === 'Redirect' && redirectsBothOutputs(redirect)
      ? { ...redirect, operator: '>' as const }
      : [],
  )
  return yield* withRedirects(shell, files, () => assignAll(shell, []))
}

function copyCommand({ type, pos, end, name, prefix, suffix, args, redirects }: Command): Command {
  return { type, pos, end, name, prefix, suffix, args, redirects }
}

function* wordsOf(shell: Shell, node: Command): Task<string[]> {
  const words: string[] = []
  for (const part of node.name ? [node.name, ...node.args] : []) {
    if (part.type === 'Word') {
      for (const word of yield* shell.expandWords([part])) words.push(word)
    } else if (part.value.type === 'ArrayValue') words.push(part.name)
    else {
      const name = part.text.slice(0, part.value.pos - part.pos)
      words.push(name + (yield* shell.expandText(part.value, true)))
    }
  }
  return words
}

/**
 * Returns the array assignments among a command's arguments, as in `declare -a x=(1 2)`. They are
 * performed after the declaration.
 */
function arrayAssignmentsIn(node: Command): readonly Assignment[] {
  return node.args.filter(
    (part): part is Assignment => part.type === 'Assignment' && part.value.type === 'ArrayValue',
  )
}

function* assignAll(shell: Shell, assignments: readonly Assignment[]): Task<number> {
  for (const assignment of assignments) {
    const text = yield* assign(shell, assignment)
    yield* shell.trace([text], false)
  }
  return shell.substitutionStatus ?? 0
}

/** Runs a command with variable assignments that apply only to it. */
function* withAssignments(
  shell: Shell,
  assignments: readonly Assignment[],
  name: string,
  run: () => Task<number>,
): Task<number> {
  if (assignments.length === 0) return yield* run()
  const { variables } = shell
  const before = new Map<string, Variable | undefined>()
  for (const { name } of assignments) {
    const old = variables.find(name)
    if (!before.has(name)) before.set(name, old && { ...old })
  }
  try {
    yield* assignAll(shell, assignments)
    for (const { name } of assignments) variables.getOrCreate(name).isExported = true
    return yield* run()
  } finally {
    const persists = shell.dialect !== 'bash' && isSpecialBuiltin(name)
    for (const [name, old] of persists ? [] : before) {
      variables.remove(name)
      if (old) Object.assign(variables.getOrCreate(name), old)
    }
  }
}

interface CommandOptions extends RunProgramOptions {
  /** The array assignments to perform after the builtin that declares the arrays. */
  readonly declared?: readonly Assignment[]
  /** Whether to bypass shell functions, as the `command` builtin does. */
  readonly skipsFunctions?: boolean
}

/** Runs a simple command whose words are already expanded. */
export function* runWords(
  shell: Shell,
  words: readonly string[],
  options: CommandOptions,
): Task<number> {
  const { declared = [], skipsFunctions } = options
  const [name = ''] = words
  if (!skipsFunctions) yield* shell.trace(words)
  const shellFunction = skipsFunctions ? undefined : shell.functions.get(name)
  if (shellFunction) return yield* callFunction(shell, shellFunction, words)
  const builtin = builtinNamed(shell, name)
  if (!builtin) return yield* runProgram(shell, words, options)
  const writable = declared.filter(({ name }) => !shell.variables.find(name)?.isReadOnly)
  let code: number
  try {
    const applet = new Applet(shell, words)
    if (words[1]?.startsWith('-')) yield* reportBuiltinOptions(shell, applet)
    code = yield* builtin(shell, applet)
  } catch (thrown) {
    if (!(thrown instanceof CommandFailure)) throw thrown
    return thrown.code
  }
  for (const assignment of declared) {
    // `readonly x=(1 2)` protects the array only after the assignment.
    const variable = shell.variables.getOrCreate(assignment.name)
    const { isReadOnly } = variable
    if (writable.includes(assignment)) variable.isReadOnly = false
    yield* assign(shell, assignment)
    variable.isReadOnly = isReadOnly
  }
  return code
}

function* callFunction(
  shell: Shell,
  shellFunction: ShellFunction,
  words: readonly string[],
): Task<number> {
  const { parameters, loops, callers } = shell
  const [name = '', ...operands] = words
  shell.variables.enterFunction()
  shell.parameters = operands
  shell.loops = 0
  shell.callers = [name, ...callers]
  try {
    return yield* shell.withSource(shellFunction.source, () => shell.runNode(shellFunction.body))
  } catch (thrown) {
    if (thrown instanceof FunctionReturn) return thrown.code
    throw thrown
  } finally {
    shell.variables.leaveFunction()
    shell.parameters = parameters
    shell.loops = loops
    shell.callers = callers
  }
}

/**
 * The `exec` builtin: replaces the shell with a program or, without a command, makes the
 * redirections permanent.
 */
function* runExec(
  shell: Shell,
  node: Command,
  words: readonly string[],
  assignments: readonly Assignment[],
): Task<number> {
  if (words.length === 0) {
    yield* shell.trace(['exec'])
    return yield* withRedirects(shell, node.redirects, () => assignAll(shell, assignments), true)
  }
  const name = words[0] === '-a' ? words[1] : undefined
  const operands = words[0] === '-a' ? words.slice(2) : words[0] === '--' ? words.slice(1) : words
  return yield* withRedirects(shell, node.redirects, () =>
    withAssignments(shell, assignments, 'exec', function* () {
      yield* shell.trace(['exec', ...words])
      const image = resolveExternal(shell, operands)
      if (image instanceof ShellError) {
        const isMissing = image.code === 127
        yield* shell.reportError(isMissing ? `${operands[0]}: not found` : image.text, 'exec')
        if (shell.isInteractive) return image.code
        throw new ShellExit(image.code)
      }
      const args = name === undefined ? image.args : [name, ...image.args.slice(1)]
      return yield* replaceShell(shell, { ...image, args })
    }),
  )
}
