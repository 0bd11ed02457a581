import type { ObjectOutcome } from '../../client/connection'
import { type Task, wait } from '../../sim/task'
import { textOf } from '../../userland/files/bytes'
import { startChild } from '../../userland/shell/child'
import type { Process, Program } from '../../userland/shell/process'
import type { Output } from '../../userland/shell/streams'
import type { Environment, Server, ServerAddress } from '../kubectl/environment'
import { runKubectl } from '../kubectl/kubectl'

/** Opens a way to a server. */
export type Dial = (address: ServerAddress) => Server

/** Who wants more than printed lines of a command, by the stream of its errors. */
export type OutcomeListeners = WeakMap<Output, (outcome: ObjectOutcome) => void>

export interface KubectlHost {
  readonly dial: Dial
  readonly listeners?: OutcomeListeners
  /** Called unless a signal ends kubectl. `error` is undefined if it succeeded. */
  onExit(args: readonly string[], error: string | undefined): void
}

const errorLengthMax = 500

/** kubectl as a program like any other. */
export function kubectlProgram({ dial, listeners, onExit }: KubectlHost): Program {
  return function* (process) {
    const onOutcome = listeners?.get(process.errors)
    const args = process.args.slice(1)
    let printed = ''
    const errors: Output = {
      write: (bytes) => {
        const isWarning = bytes.startsWith('Warning: ')
        if (!isWarning && printed.length < errorLengthMax) printed += bytes.slice(0, errorLengthMax)
        return process.errors.write(bytes)
      },
    }
    const code = yield* runKubectl({ ...environmentOf(process, dial), errors, onOutcome }, args)
    // Without a message, the exit code is that of a command in a container, or of an interruption.
    onExit(args, code === 0 ? undefined : textOf(printed).trim() || undefined)
    return code
  }
}

function environmentOf(process: Process, dial: Dial): Environment {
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
    listen: (port, service) => {
      const { network, processes } = computer
      if (!network.listen(port, process.pid, service)) return false
      processes.find(process.pid)?.exited.onDone(() => network.close(port))
      return true
    },
    run: (args) => runChild(process, args),
    onInterrupt: (handler) => process.handle('INT', handler),
    dial: (address) => endingWith(process, dial(address)),
  }
}

/** What a process has open ends with it, however it ends. */
function endingWith({ computer, pid }: Process, server: Server): Server {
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
    connect: (request, hear) => {
      const connection = server.connect(request, guard(hear))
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
