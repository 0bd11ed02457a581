import type { Instruction } from '../../../lab/commands/dockerfile'
import { recordComponentGap } from '../../../sim/notices'
import type { ProcessEnv } from '../../../sim/process'
import { Future, firstOf, type Task, wait } from '../../../sim/task'
import { type Micros, minutes } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import type { User } from '../../../userland/files/user'
import { defaultPath, findExecutable } from '../../../userland/shell/execute'
import { noInput, outputTo } from '../../../userland/shell/streams'
import { BuildComputer } from './build-computer'
import type { BuildStage } from './stage'
import { parseExecForm, splitFlags } from './words'

const runTimeout: Micros = minutes(10)
const stderrMax = 16_384

interface RunResult {
  /** The command's exit code. Undefined if it timed out. */
  readonly code: number | undefined
  /** The tail of the command's stderr. */
  readonly stderr: string
}

/**
 * Executes a RUN instruction on the build stage's files. Returns an error message, or undefined on
 * success.
 */
export function* executeRun(
  env: ProcessEnv,
  stage: BuildStage,
  instruction: Instruction,
): Task<string | undefined> {
  const args = commandOf(stage, instruction)
  const user = stage.user()
  if (typeof user === 'string') return `RUN can't start: ${user}. Use USER with a user that exists.`
  const computer = new BuildComputer(env, stage.image, stage.unknownTools)
  const { code, stderr } = yield* runCommand(env, computer, stage, { args, ...user })
  if (computer.hasSkippedWork)
    stage.skipped.push({ line: instruction.line, text: `RUN ${instruction.text}` })
  if (code !== 0 && code !== 127 && computer.missingSystemFile)
    stage.unknownTools.add(computer.missingSystemFile)
  if (code === undefined) {
    const notice = `RUN didn't end within ${runTimeout / minutes(1)} minutes. Start servers with CMD.`
    return recordComponentGap(env, refusedGap('program', 'RUN', notice))
  }
  const { tree } = computer
  if (code === 0 || stage.unknownTools.size > 0) {
    stage.setFiles(tree.root, tree.written)
    if (code === 0) return undefined
  }
  const [lastLine = ''] = stderr.trimEnd().split('\n').slice(-1)
  return `RUN ended with exit code ${code}${lastLine === '' ? '' : `: ${lastLine}`}.`
}

/** Returns the arguments of a RUN in exec form or shell form, including its here-documents. */
function commandOf(stage: BuildStage, { text, documents }: Instruction): readonly string[] {
  const { rest } = splitFlags(text)
  const list = parseExecForm(rest)
  if (list) return list
  const [first] = documents
  const isScript = /^<<-?\S+$/.test(rest) && first
  const heredocs = documents.map((document) => `\n${document.text}${document.name}`).join('')
  return [...stage.shell, isScript ? first.text : `${rest}${heredocs}`]
}

interface Command {
  readonly args: readonly string[]
  readonly user: User
  readonly home: string
}

function* runCommand(
  env: ProcessEnv,
  computer: BuildComputer,
  stage: BuildStage,
  { args, user, home }: Command,
): Task<RunResult> {
  const files = computer.files.for(user, stage.workingDir)
  const variables = new Map([['PATH', defaultPath], ['HOME', home], ...stage.variables])
  const found = findExecutable(computer, files, variables, args)
  if (!found.ok) return { code: found.code, stderr: `${args[0]}: ${found.why}` }
  let stderr = ''
  const errors = outputTo((bytes) => {
    stderr = (stderr + bytes).slice(-stderrMax)
  })
  const process = computer.processes.start({
    ...found.value,
    variables,
    files,
    input: noInput,
    output: outputTo(() => {}),
    errors,
  })
  if (!process) return { code: 126, stderr: 'too many processes' }
  const timedOut = new Future<void>()
  const timer = env.clock.after(runTimeout, () => timedOut.resolve(), 'build.late')
  yield* wait(firstOf(process.exited, timedOut))
  timer.cancel()
  const code = process.exited.value
  computer.processes.killAll()
  return { code, stderr: textOf(stderr) }
}
