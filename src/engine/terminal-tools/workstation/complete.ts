import type { Task } from '../../sim/task'
import { textOf } from '../../std/bytes'
import type { Shell } from '../../userland/shell/language/shell'
import {
  completionContextOf,
  sanitizeCompletions,
} from '../../userland/shell/language/typing/completion-context'
import { noInput, outputTo } from '../../userland/shell/streams'
import type { Environment } from '../kubectl/environment'
import { completeHelm } from './helm-program'
import { completeInstaller } from './installer/programs'
import { kubectlModule } from './shell-modules'

/**
 * The API server connection and the clock for Tab completion. Both are read-only, so completion
 * doesn't affect the simulation run.
 */
export interface CompletionDeps extends Pick<Environment, 'dial' | 'sleep'> {
  /** Returns the completions of `prefix` after the given arguments of the `lab` program. */
  completeLab(args: readonly string[], prefix: string): readonly string[]
}

export interface ShellCompletions {
  /** The index in the line at which the completed word starts. */
  readonly from: number
  readonly words: readonly string[]
}

/** The directive on the last line of `kubectl __complete` that allows file name completion. */
const filesDirective = ':0'

/**
 * Returns the completions for the last word of a line. The arguments of kubectl are completed by
 * running `kubectl __complete`.
 */
export function* complete(
  shell: Shell,
  line: string,
  deps: CompletionDeps,
): Task<ShellCompletions> {
  const { from, before, prefix, candidates } = completionContextOf(shell, line)
  const [name = '', ...words] = before
  if (name === 'lab') return { from, words: deps.completeLab(words, prefix) }
  if (name === 'helm') return { from, words: completeHelm(words, prefix) ?? candidates }
  if (name === 'minikube' || name === 'kind')
    return { from, words: completeInstaller(before, prefix) ?? candidates }
  if (!/^(.*\/)?k(ubectl)?$/.test(name)) return { from, words: candidates }
  let output = ''
  try {
    output = yield* captureKubectl(shell, ['__complete', ...words, prefix], deps)
  } catch (error) {
    shell.process.computer.onException(name, error)
  }
  const lines = output.trimEnd().split('\n')
  const directive = lines.pop()
  const suggestions = lines.map((line) => line.split('\t')[0] as string)
  if (suggestions.length === 0)
    return { from, words: directive === filesDirective ? candidates : [] }
  // In `--namespace=kube`, only the flag's value is completed.
  const flag = /^--[\w-]+=/.exec(prefix)?.[0] ?? ''
  return { from: from + flag.length, words: sanitizeCompletions(suggestions) }
}

/**
 * Runs kubectl with the shell's working directory and exported variables, and returns its stdout.
 */
function* captureKubectl(
  shell: Shell,
  args: readonly string[],
  deps: CompletionDeps,
): Task<string> {
  let printed = ''
  const { computer, pid } = shell.process
  // The input that opened the shell has provided the module.
  yield* kubectlModule.require().runKubectl(
    {
      ...deps,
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
      recordGap: ({ notice }) => notice,
      listen: () => false,
      // biome-ignore lint/correctness/useYield: completion never starts a program
      *run() {
        return 1
      },
      onInterrupt: () => {},
    },
    args,
  )
  return textOf(printed)
}
