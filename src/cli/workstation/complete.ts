import type { Task } from '../../sim/task'
import { textOf } from '../../userland/files/bytes'
import type { Shell } from '../../userland/shell/language/shell'
import {
  completionContextOf,
  sanitizeCompletions,
} from '../../userland/shell/language/typing/completion-context'
import { noInput, outputTo } from '../../userland/shell/streams'
import type { Environment } from '../kubectl/environment'
import { runKubectl } from '../kubectl/kubectl'

/** The way to a server and the clock of those who only look. */
export type Aside = Pick<Environment, 'dial' | 'sleep'>

export interface Completed {
  /** Where the word begins that is completed. */
  readonly from: number
  readonly words: readonly string[]
}

/** What `kubectl __complete` says last when names of files fit as well. */
const withFiles = ':0'

/** What may stand at the end of a line. kubectl's words are kubectl's own answer. */
export function* complete(shell: Shell, line: string, aside: Aside): Task<Completed> {
  const { from, before, prefix, candidates } = completionContextOf(shell, line)
  const [name = '', ...words] = before
  if (!/^(.*\/)?kubectl$/.test(name)) return { from, words: candidates }
  let answer = ''
  try {
    answer = yield* askKubectl(shell, ['__complete', ...words, prefix], aside)
  } catch (error) {
    shell.process.computer.onException(name, error)
  }
  const lines = answer.trimEnd().split('\n')
  const directive = lines.pop()
  const answers = lines.map((one) => one.split('\t')[0] as string)
  if (answers.length === 0) return { from, words: directive === withFiles ? candidates : [] }
  // `--namespace=kube`: only the value is completed.
  const flag = /^--[\w-]+=/.exec(prefix)?.[0] ?? ''
  return { from: from + flag.length, words: sanitizeCompletions(answers) }
}

/** What kubectl prints in this shell, with its folder and its variables. */
function* askKubectl(shell: Shell, args: readonly string[], aside: Aside): Task<string> {
  let printed = ''
  const { computer, pid } = shell.process
  yield* runKubectl(
    {
      ...aside,
      pid,
      input: noInput,
      terminal: undefined,
      variables: shell.variables.exported(),
      files: shell.files.copy(),
      output: outputTo((bytes) => {
        printed += bytes
      }),
      errors: outputTo(() => {}),
      now: () => computer.now(),
      random: () => 0,
      listen: () => false,
      // biome-ignore lint/correctness/useYield: it starts nothing
      *run() {
        return 1
      },
      onInterrupt: () => {},
    },
    args,
  )
  return textOf(printed)
}
