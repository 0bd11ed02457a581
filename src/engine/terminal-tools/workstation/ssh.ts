import type { TextToEdit } from '../../client/connection'
import { ReceiveBuffer } from '../../client/receive-buffer'
import type { ProcessEnv } from '../../sim/process'
import { type Future, firstOf, type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { parseKnownOptions } from '../../userland/shell/options'
import type { Process, Program } from '../../userland/shell/process'
import { inputOf } from '../../userland/shell/streams'
import { BackgroundRead } from '../kubectl/pods/background-read'
import { type EditSession, editorBridges } from '../login/editor-bridge'
import { type SshInput, type SshOutput, type SshRequest, sshPort } from '../login/ssh-protocol'

const resolveTimeout = seconds(10)
const table = {
  short: '+B:b:c:D:E:e:F:I:i:J:L:l:m:O:o:P:p:Q:R:S:W:w:46AaCfgNnqTtvx',
  ignored: 'B b D E F f I J L l=root N O P p=22 Q R S W w v',
  redundant: '4 6 A a C c e g i m o q T x',
}

/**
 * The OpenSSH client, `ssh worker-1 [command]`. Runs a shell or a command on another machine over
 * the simulated network.
 */
export function ssh(env: ProcessEnv): Program {
  return function* (process) {
    const options = yield* parseKnownOptions(process, table)
    if (typeof options === 'number') return 255
    // Options may also follow the destination.
    const [target, ...rest] = options.operands
    const later = yield* parseKnownOptions(process, table, rest)
    if (typeof later === 'number') return 255
    const command = later.operands
    const wantsTerminal = options.has('t') || later.has('t')
    if (target === undefined) {
      yield* process.errors.write('usage: ssh [-t] destination [command [argument ...]]\n')
      return 255
    }
    const host = target.split('@').at(-1) as string
    const hasTerminal = process.terminal && (command.length === 0 || wantsTerminal)
    const { terminal } = process
    const request: SshRequest = {
      isTyped: process.isTyped,
      ...(command.length > 0 ? { command: command.join(' ') } : {}),
      ...(hasTerminal && terminal
        ? { terminal: { columns: terminal.columns, rows: terminal.rows } }
        : {}),
    }
    const received = new ReceiveBuffer<SshOutput | string>((message) => send(message))
    const stream = env.network.stream(`${host}:${sshPort}`, request, 'ssh')
    stream.onMessage = (message) => {
      const output = message as SshOutput
      received.push(output, output.type === 'bytes' ? output.bytes.length : 0)
    }
    stream.onClose = (reason) => received.push(reason)
    if (hasTerminal && terminal) {
      terminal.isRaw = true
      process.handle('WINCH', () =>
        send({ type: 'resize', columns: terminal.columns, rows: terminal.rows }),
      )
    }
    const send = (input: SshInput) => {
      if (stream.open) stream.send(input)
    }
    let remoteEdit: EditSession | undefined
    // A remote file has no tab of its own, even if a local file has the same name.
    const openEditor = ({ id, path, shared: _, ...edit }: TextToEdit) => {
      remoteEdit =
        terminal && editorBridges.get(terminal)?.open({ ...edit, path: `${host}:${path}` })
      remoteEdit?.edited.onDone((text) => send({ type: 'edited', id, text }))
    }
    let pendingRead: BackgroundRead | undefined = new BackgroundRead(
      options.has('n') || later.has('n') ? inputOf('') : process.input,
    )
    try {
      let next = received.receive()
      for (;;) {
        while (pendingRead?.bytes !== undefined) {
          const { bytes }: { bytes: string } = pendingRead as { bytes: string }
          send(bytes === '' ? { type: 'end' } : { type: 'bytes', bytes })
          pendingRead = bytes === '' ? undefined : new BackgroundRead(process.input)
        }
        const futures: Future<unknown>[] = pendingRead?.blockedOn
          ? [next, pendingRead.blockedOn]
          : [next]
        yield* wait(firstOf(...futures))
        pendingRead?.resume()
        if (!next.done) continue
        const output = next.value as SshOutput | string
        next = received.receive()
        if (typeof output === 'string') {
          yield* process.errors.write(`ssh: ${yield* describeFailure(process, host, output)}\n`)
          return 255
        }
        if (output.type === 'exit') {
          return output.code
        }
        if (output.type === 'edit') openEditor(output.edit)
        else if (output.type === 'editOver') remoteEdit?.close()
        else
          yield* (output.stream === 'stderr' ? process.errors : process.output).write(output.bytes)
      }
    } finally {
      remoteEdit?.close()
      if (hasTerminal && terminal) terminal.isRaw = false
      if (stream.open) stream.close()
    }
  }
}

/** The simulated network reports an unknown name as `no route`, like an unknown address. */
function* describeFailure({ computer }: Process, host: string, reason: string): Task<string> {
  if (reason === 'no route' && !/^[\d.]+$|:/.test(host)) {
    const resolved = yield* wait(computer.network.resolve(host, resolveTimeout))
    if (!resolved.ok) return `Could not resolve hostname ${host}: Name or service not known`
  }
  const message = closeMessages[reason] ?? 'Connection closed by remote host'
  return `connect to host ${host} port ${sshPort}: ${message}`
}

const closeMessages: { readonly [reason: string]: string } = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  'no route': 'No route to host',
  reset: 'Connection reset by peer',
}
