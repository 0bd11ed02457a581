import type { Instruction } from '../../../lab/dockerfile'
import type { ProcessEnv } from '../../../sim/process'
import { Future, firstOf, type Task, wait } from '../../../sim/task'
import { type Micros, minutes } from '../../../sim/time'
import { textOf } from '../../../userland/files/bytes'
import type { User } from '../../../userland/files/user'
import { findExecutable } from '../../../userland/shell/execute'
import { noInput, outputTo } from '../../../userland/shell/streams'
import { BuildComputer } from './build-computer'
import type { Stage } from './stage'
import { flagsOf, listIn } from './words'

const runMax: Micros = minutes(10)
const complaintsMax = 16_384
const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

interface Ran {
  /** The command's exit code. Undefined if it timed out. */
  readonly code: number | undefined
  /** The tail of the command's stderr. */
  readonly complaints: string
}

/**
 * Executes a RUN instruction on the build stage's files. Returns an error message, or undefined on
 * success.
 */
export function* runLine(
  env: ProcessEnv,
  stage: Stage,
  instruction: Instruction,
): Task<string | undefined> {
  const args = commandOf(stage, instruction)
  const user = stage.user()
  if (typeof user === 'string') return `RUN can't start: ${user}. Use USER with a user that exists.`
  const computer = new BuildComputer(env, stage.image)
  const { code, complaints } = yield* runCommand(env, computer, stage, { args, ...user })
  for (const tool of computer.unknownTools) stage.unknownTools.add(tool)
  if (code === undefined) {
    return `RUN didn't end within ${runMax / minutes(1)} minutes. Start servers with CMD.`
  }
  const { tree } = computer
  if (code === 0 || stage.unknownTools.size > 0) {
    stage.setFiles(tree.root, tree.written)
    if (code === 0) return undefined
  }
  const [said = ''] = complaints.trimEnd().split('\n').slice(-1)
  return `RUN ended with exit code ${code}${said === '' ? '' : `: ${said}`}.${hintOf(said)}`
}

function hintOf(said: string): string {
  return /resolve host|bad address|name resolution/i.test(said)
    ? ' A build has no network here. Open the file in a tab and use COPY.'
    : ''
}

/** Returns the arguments of a RUN in exec form or shell form, including its here-documents. */
function commandOf(stage: Stage, { text, documents }: Instruction): readonly string[] {
  const { rest } = flagsOf(text)
  const list = listIn(rest)
  if (list) return list
  const [only] = documents
  const isScript = /^<<-?\S+$/.test(rest) && only
  const below = documents.map((one) => `\n${one.text}${one.name}`).join('')
  return [...stage.shell, isScript ? only.text : `${rest}${below}`]
}

interface Command {
  readonly args: readonly string[]
  readonly user: User
  readonly home: string
}

function* runCommand(
  env: ProcessEnv,
  computer: BuildComputer,
  stage: Stage,
  { args, user, home }: Command,
): Task<Ran> {
  const files = computer.files.for(user, stage.folder)
  const variables = new Map([['PATH', usualPath], ['HOME', home], ...stage.variables])
  const found = findExecutable(computer, files, variables, args)
  if (!found.ok) return { code: found.code, complaints: `${args[0]}: ${found.why}` }
  let complaints = ''
  const errors = outputTo((bytes) => {
    complaints = (complaints + bytes).slice(-complaintsMax)
  })
  const process = computer.processes.start({
    ...found.value,
    variables,
    files,
    input: noInput,
    output: outputTo(() => {}),
    errors,
  })
  if (!process) return { code: 126, complaints: 'too many processes' }
  const late = new Future<void>()
  const timer = env.clock.after(runMax, () => late.resolve(), 'build.late')
  yield* wait(firstOf(process.exited, late))
  timer.cancel()
  const code = process.exited.value
  computer.processes.killAll()
  return { code, complaints: textOf(complaints) }
}
