import { AttachableStreams } from '../../node/runtime/stream-session'
import type { StreamEnd } from '../../sim/network'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { root } from '../../userland/files/user'
import { defaultPath } from '../../userland/shell/execute'
import type { Program } from '../../userland/shell/process'
import { EditorBridge, editorBridges } from './editor-bridge'
import type { HostComputer } from './host-computer'
import { type SshInput, type SshOutput, type SshRequest, sshPort } from './ssh-protocol'

import { systemdOf } from './systemd'

/** The process that owns the logins of an exam cluster's machine. Elsewhere, sshd does. */
export const sessionProcessName = 'session'

type CreateComputer = (env: ProcessEnv) => HostComputer

/**
 * Creates the sshd process, which lets users log in to a machine as root. The machine's
 * `HostComputer` is created lazily, at the first login.
 */
export function sshd(createComputer: CreateComputer): ProcessFactory {
  return (env) => new Sshd(env, createComputer)
}

export class Sshd implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #createComputer: CreateComputer
  /** Undefined before the first login. */
  computer: HostComputer | undefined

  constructor(env: ProcessEnv, createComputer: CreateComputer) {
    this.#env = env
    this.#createComputer = createComputer
  }

  start(): void {
    this.#env.network.listen(sshPort, {
      onStream: (request, stream) => this.#login(request as SshRequest, stream),
    })
  }

  #login({ command, terminal, isTyped }: SshRequest, client: StreamEnd): void {
    this.computer ??= this.#createComputer(this.#env)
    const computer = this.computer
    const send = (output: SshOutput) => {
      if (client.open) client.send(output)
    }
    const streams = new AttachableStreams(
      { stdin: true, tty: terminal !== undefined },
      () => computer.processes,
      { emit: (stream, bytes) => send({ type: 'bytes', stream, bytes }) },
    )
    if (terminal) streams.resize(terminal.columns, terminal.rows)
    const { input, output, errors, terminal: pty } = streams
    const bridge = new EditorBridge(send)
    if (pty) editorBridges.set(pty, bridge)
    const process = computer.processes.start({
      program: computer.program('bash') as Program,
      args: command === undefined ? ['-bash'] : ['bash', '-c', command],
      variables: new Map([
        ['HOME', '/root'],
        ['USER', 'root'],
        ['PATH', defaultPath],
        ['SHELL', '/bin/bash'],
        ...(pty ? [['TERM', 'xterm-256color'] as const] : []),
      ]),
      files: computer.files.for(root, '/root'),
      input,
      output,
      errors,
      terminal: pty,
      isTyped,
      parent:
        systemdOf(this.#env.host)
          ?.units()
          .find(({ name }) => name === 'sshd')?.pid ?? 1,
    })
    if (!process) {
      send({ type: 'exit', code: 255 })
      client.close()
      return
    }
    streams.setForeground(process.group)
    client.onMessage = (message) => {
      const sshInput = message as SshInput
      if (sshInput.type === 'bytes') streams.write(sshInput.bytes)
      else if (sshInput.type === 'end') streams.closeInput()
      else if (sshInput.type === 'resize') streams.resize(sshInput.columns, sshInput.rows)
      else if (sshInput.type === 'edited') bridge.finish(sshInput.id, sshInput.text)
      else streams.setPaused(sshInput.type === 'pause')
    }
    client.onClose = () => streams.hangUp()
    process.exited.onDone((code) => {
      send({ type: 'exit', code })
      if (client.open) client.close()
    })
  }
}
