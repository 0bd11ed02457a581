// `kubectx` and `kubens`. Like upstream's shell scripts, they run kubectl.
import { type Task, wait } from '../../sim/task'
import { refusedGap } from '../../std/gap'
import { makePath } from '../../userland/files/make-path'
import { startChild } from '../../userland/shell/child'
import type { Process } from '../../userland/shell/process'
import { outputTo } from '../../userland/shell/streams'

/** A setting of the kubeconfig that the user can list and switch. */
interface Setting {
  readonly current: string
  /** The arguments with which kubectl lists the choices, one a line. */
  readonly listArgs: readonly string[]
  /** The file with the previous choice, in ~/.kube. */
  readonly historyFile: string
  readonly noHistoryError: string
  /** Returns false after it has reported an error. */
  select(name: string): Task<boolean>
}

export function* kubectx(process: Process): Task<number> {
  const current = yield* kubectl(process, ['config', 'view', '-o=jsonpath={.current-context}'])
  if (current === undefined) return 1
  return yield* run(process, {
    current,
    listArgs: ['config', 'get-contexts', '-o=name'],
    historyFile: 'kubectx',
    noHistoryError: 'No previous context found.',
    select: (name) => configure(process, ['use-context', name]),
  })
}

export function* kubens(process: Process): Task<number> {
  const format = '-o=jsonpath={.current-context}{"\\n"}{..namespace}'
  const view = yield* kubectl(process, ['config', 'view', '--minify', format])
  if (view === undefined) return 1
  const [context = '', namespace] = view.split('\n')
  const listArgs = ['get', 'namespaces', '--no-headers', '-o=custom-columns=:metadata.name']
  return yield* run(process, {
    current: namespace || 'default',
    listArgs,
    historyFile: `kubens/${context.replaceAll('/', '-')}`,
    noHistoryError: 'No previous namespace found for current context.',
    *select(name) {
      const names = (yield* kubectl(process, listArgs))?.split('\n')
      if (!names?.includes(name)) {
        if (names) yield* fail(process, `no namespace exists with name "${name}".`)
        return false
      }
      const isSet = yield* configure(process, ['set-context', context, `--namespace=${name}`])
      if (isSet) yield* process.errors.write(`Active namespace is "${name}".\n`)
      return isSet
    },
  })
}

function* run(process: Process, setting: Setting): Task<number> {
  const { files, variables } = process
  const [program, arg, ...rest] = process.args
  const usage = `${program} [NAME | - | --current]`
  if (!arg) return yield* print(process, yield* kubectl(process, setting.listArgs))
  if (arg === '-c' || arg === '--current') return yield* print(process, `${setting.current}\n`)
  if (arg === '-h' || arg === '--help') return yield* print(process, `USAGE: ${usage}\n`)
  if (rest.length > 0 || /^-.|=/.test(arg))
    return yield* fail(
      process,
      process.computer.recordGap(
        refusedGap(
          'operand',
          `${program} ${arg}`,
          `Kubarium simulates only "${usage}". Use "kubectl config".`,
        ),
      ),
    )
  const path = `${variables.get('HOME')}/.kube/${setting.historyFile}`
  const previous = files.read(path)
  const name = arg === '-' ? previous.ok && previous.value : arg
  if (!name) return yield* fail(process, setting.noHistoryError)
  if (!(yield* setting.select(name))) return 1
  if (name !== setting.current) files.write(makePath(files, path, true), setting.current)
  return 0
}

function* configure(process: Process, args: readonly string[]): Task<boolean> {
  return (yield* print(process, yield* kubectl(process, ['config', ...args]))) === 0
}

/** Prints the result of `kubectl`, and returns its exit code. */
function* print(process: Process, output: string | undefined): Task<number> {
  if (output) yield* process.output.write(output)
  return output === undefined ? 1 : 0
}

function* fail(process: Process, message: string): Task<number> {
  yield* process.errors.write(`error: ${message}\n`)
  return 1
}

/** Returns kubectl's output. Undefined after it has reported an error. */
function* kubectl(process: Process, args: readonly string[]): Task<string | undefined> {
  const parts: string[] = []
  const output = outputTo((bytes) => void parts.push(bytes))
  const child = startChild(process, ['kubectl', ...args], { output })
  if ('why' in child) yield* fail(process, 'kubectl is not installed')
  return 'exited' in child && (yield* wait(child.exited)) === 0 ? parts.join('') : undefined
}
