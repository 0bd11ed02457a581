import type { Task } from '../../sim/task'
import { newProgram } from '../files/node'
import { findInstalled } from '../shell/execute'
import type { Process } from '../shell/process'
import { imageTree, once } from './bases/base'
import { debian } from './bases/debian'
import type { Image } from './image'
import { replaceProcess } from './servers/execute'
import { assumedGap, printGap } from './servers/gaps'
import { guess } from './stand-ins/guess'
import { describedProgramName } from './stand-ins/guessed-service'

const entrypoint = '/usr/local/bin/server'
const base = debian()
const files = once(() => imageTree({ [entrypoint.slice(1)]: newProgram('guess') }, base.files()))

/** Matches an image that is named after kubectl, which is then its likely entrypoint. */
const kubectlImage = /(^|[/-])kubectl([:@][^/]*)?$/
const ownCommand = /^(.*\/)?((ba)?sh|kubectl|sleep|tail|cat)$/

/** Names of programs that are more likely a subcommand of the image's own entrypoint. */
const subcommands: ReadonlySet<string> = new Set(
  `clear cp diff expand file fmt host httpd install join kill link login mount mv reset rm route
  split sync test top watch`.split(/\s+/),
)

/** Whether a container's first argument names a simulated program or an executable file. */
function isCommand({ computer, files, variables }: Process, word: string): boolean {
  if (subcommands.has(word)) return false
  if (computer.program(word.replace(/^(\/usr)?(\/local)?\/s?bin\//, ''))) return true
  return word.includes('/') && findInstalled(computer, files, variables, [word]).ok
}

/** Runs the arguments if they are a command, as an image without an entrypoint does. */
function* guessEntrypoint(process: Process): Task<number> {
  const [name, ...args] = process.args
  const isUnknown = name === entrypoint && !process.computer.program(describedProgramName)
  const [first = ''] = args
  if (
    isUnknown &&
    kubectlImage.test(process.computer.declared?.image ?? '') &&
    !ownCommand.test(first)
  )
    return yield* replaceProcess(process, ['kubectl', ...args])
  if (!isUnknown || !isCommand(process, first)) return yield* guess(process)
  const assumption = 'this image runs its arguments as a command'
  yield* printGap(process, assumedGap('program', first, assumption))
  return yield* replaceProcess(process, args)
}

/** Creates the stand-in for an image that is not in the catalogue. */
export function guessedImage(repository: string, sizeBytes: number): Image {
  return {
    repository,
    sizeBytes,
    files,
    base: base.name,
    entrypoint: [entrypoint],
    cmd: [],
    programs: { guess: guessEntrypoint },
    guess: true,
  }
}
