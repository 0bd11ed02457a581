import type { ObjectOutcome } from '../../client/connection'
import { type Task, wait } from '../../sim/task'
import { textOf } from '../../std/bytes'
import { startChild } from '../../userland/shell/child'
import type { Process, Program } from '../../userland/shell/process'
import { destinationOf, type Output } from '../../userland/shell/streams'
import type { Environment, ServerAddress, ServerHandle } from '../kubectl/environment'
import { readUrl } from './read-url'
import { kubectlModule } from './shell-modules'
import { terminalObservers } from './terminal-observer'

/** Returns a handle to the API server at an address. */
export type Dial = (address: ServerAddress) => ServerHandle

/**
 * The callbacks that receive kubectl's result for each manifest object as structured data. They are
 * keyed by the shell's stderr stream, which every process of a pipeline inherits.
 */
export const outcomeListeners = new WeakMap<Output, (outcome: ObjectOutcome) => void>()

export interface KubectlHost {
  readonly dial: Dial
  readonly build?: Environment['build']
  readonly onWriteEnd?: Environment['onWriteEnd']
  /**
   * Called when kubectl exits, unless a signal killed it. `error` is the start of its error output,
   * or undefined if it succeeded or printed no error.
   */
  onExit(args: readonly string[], error: string | undefined): void
  /** Returns the function to call at the forward's end, with the start of kubectl's error output. */
  onForward?(...forward: Parameters<OnForward>): (errors: string) => void
}

type OnForward = NonNullable<Environment['onForward']>

const errorLengthMax = 500

/** Wraps kubectl as a program that a shell can run. */
export function kubectlProgram(host: KubectlHost): Program {
  const { dial, build, onExit, onWriteEnd } = host
  return function* (process) {
    const { runKubectl } = yield* wait(process.computer.load(kubectlModule))
    const onOutcome = outcomeListeners.get(destinationOf(process.errors))
    const args = process.args.slice(1)
    let printed = ''
    const errors: Output = {
      write: (bytes) => {
        const isLogLine = /^(Warning:|I\d{4}) /.test(bytes)
        if (!isLogLine && printed.length < errorLengthMax) printed += bytes.slice(0, errorLengthMax)
        return process.errors.write(bytes)
      },
    }
    const onForward: OnForward = (pod, port) => {
      const onEnd = host.onForward?.(pod, port)
      process.computer.processes.find(process.pid)?.exited.onDone(() => onEnd?.(printed))
    }
    const env = environmentOf(process, dial)
    const observer = process.terminal && terminalObservers.get(process.terminal)
    const hooks = observer?.hooksFor(process, env)
    const code = yield* runKubectl(
      { ...env, ...hooks, errors, build, onOutcome, onForward, onWriteEnd },
      args,
    )
    // A non-zero exit code without a message comes from a command in a container or from Ctrl+C,
    // and is not reported as an error.
    onExit(args, code === 0 ? undefined : textOf(printed).trim() || undefined)
    return code
  }
}

/** Returns the environment of an API client, such as kubectl or Helm, that runs as `process`. */
export function environmentOf(process: Process, dial: Dial): Environment {
  const { pid, variables, files, input, output, errors, terminal, computer } = process
  return {
    pid,
    variables,
    files,
    input,
    output,
    errors,
    terminal,
    now: () => computer.now(),
    sleep: (delay) => computer.sleep(delay),
    random: (bound) => computer.random(bound),
    recordGap: (gap) => computer.recordGap(gap),
    listen: (port, service) => {
      const { network, processes } = computer
      if (!network.listen(port, process.pid, service)) return false
      processes.find(process.pid)?.exited.onDone(() => network.close(port))
      return true
    },
    readUrl: (url) => readUrl(process, url),
    run: (args) => runChild(process, args),
    onInterrupt: (handler) => process.handle('INT', handler),
    onTerminate: (handler) => process.handle('TERM', handler),
    onResize: (handler) => process.handle('WINCH', handler),
    dial: (address) => bindToProcess(process, dial(address)),
  }
}

/**
 * Wraps a server handle so that its watches and connections are closed when the process exits, for
 * any reason.
 */
function bindToProcess({ computer, pid, isTyped }: Process, server: ServerHandle): ServerHandle {
  const process = computer.processes.find(pid)
  const { exited } = process ?? {}
  const guard =
    <T>(callback: (value: T) => void) =>
    (value: T) =>
      process ? void process.guard(() => callback(value)) : callback(value)
  return {
    send: (request) => server.send(request),
    watch: (request, sink) => {
      const handle = server.watch(request, {
        onOpen: guard<void>(() => sink.onOpen?.()),
        onEvent: guard((event) => sink.onEvent(event)),
        onText: guard((text) => sink.onText?.(text)),
        onClose: guard((end) => sink.onClose(end)),
      })
      exited?.onDone(() => handle.close())
      return handle
    },
    connect: (request, onFrame) => {
      const connection = server.connect({ ...request, guesses: !isTyped }, guard(onFrame))
      exited?.onDone(() => connection.send({ type: 'hangUp' }))
      return connection
    },
  }
}

function* runChild(process: Process, args: readonly string[]): Task<number> {
  const child = startChild(process, args)
  if ('why' in child) {
    yield* process.reportError(`exec: "${args[0]}": ${child.why}`)
    return child.code
  }
  return yield* wait(child.exited)
}
