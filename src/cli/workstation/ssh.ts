import { ReceiveBuffer } from '../../client/receive-buffer'
import type { ProcessEnv } from '../../sim/process'
import { type Future, firstOf, wait } from '../../sim/task'
import type { Program } from '../../userland/shell/process'
import { BackgroundRead } from '../kubectl/pods/reading'
import { type SshInput, type SshOutput, type SshRequest, sshPort } from '../login/ssh-wire'

const takesValue = /^-[bcDEeFIiJLlmOopQRSWw]$/

/**
 * The OpenSSH client, `ssh worker-1 [command]`. Runs a shell or a command on another machine over
 * the simulated network.
 */
export function ssh(env: ProcessEnv): Program {
  return function* (process) {
    const words = process.args.slice(1)
    let wantsTerminal = false
    while (words[0]?.startsWith('-')) {
      wantsTerminal ||= /^-t+$/.test(words[0])
      words.splice(0, takesValue.test(words[0]) ? 2 : 1)
    }
    const [target, ...command] = words
    if (target === undefined) {
      yield* process.errors.write('usage: ssh [-t] destination [command [argument ...]]\n')
      return 255
    }
    const host = target.split('@').at(-1) as string
    const hasTerminal = process.terminal && (command.length === 0 || wantsTerminal)
    const { terminal } = process
    const request: SshRequest = {
      ...(command.length > 0 ? { command: command.join(' ') } : {}),
      ...(hasTerminal && terminal
        ? { terminal: { columns: terminal.columns, rows: terminal.rows } }
        : {}),
    }
    const heard = new ReceiveBuffer<SshOutput | string>((message) => say(message))
    const stream = env.network.stream(`${host}:${sshPort}`, request, 'ssh')
    stream.onMessage = (message) => {
      const output = message as SshOutput
      heard.push(output, output.type === 'bytes' ? output.bytes.length : 0)
    }
    stream.onClose = (reason) => heard.push(reason)
    if (hasTerminal && terminal) terminal.isRaw = true
    const say = (input: SshInput) => {
      if (stream.open) stream.send(input)
    }
    let reading: BackgroundRead | undefined = new BackgroundRead(process.input)
    try {
      let next = heard.receive()
      for (;;) {
        while (reading?.bytes !== undefined) {
          const { bytes }: { bytes: string } = reading as { bytes: string }
          say(bytes === '' ? { type: 'end' } : { type: 'bytes', bytes })
          reading = bytes === '' ? undefined : new BackgroundRead(process.input)
        }
        const waited: Future<unknown>[] = reading?.blockedOn ? [next, reading.blockedOn] : [next]
        yield* wait(firstOf(...waited))
        reading?.resume()
        if (!next.done) continue
        const output = next.value as SshOutput | string
        next = heard.receive()
        if (typeof output === 'string') {
          const why = whyNot[output] ?? 'Connection closed by remote host'
          yield* process.errors.write(`ssh: connect to host ${host} port ${sshPort}: ${why}\n`)
          return 255
        }
        if (output.type === 'exit') return output.code
        yield* (output.stream === 'stderr' ? process.errors : process.output).write(output.bytes)
      }
    } finally {
      if (hasTerminal && terminal) terminal.isRaw = false
      if (stream.open) stream.close()
    }
  }
}

const whyNot: { readonly [reason: string]: string } = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  'no route': 'No route to host',
  reset: 'Connection reset by peer',
}
