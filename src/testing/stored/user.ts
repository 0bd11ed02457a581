import type { Connection } from '#engine/client/connection'
import type { ApiRequest } from '#engine/client/request'
import type { LabCommand } from '#engine/lab/commands/commands'
import { shellPath } from '#engine/lab/lab'
import { bytesOf } from '#engine/std/bytes'
import type { Engine } from '#hosts/worker/engine'

/** A simulated user, which acts on a paused session through the same inputs as the page. */
export class SimulatedUser {
  readonly #session: Engine
  #terminal: Connection | undefined
  #lastOutput = ''
  #edit: { readonly id: number; readonly text: string } | undefined

  constructor(session: Engine) {
    this.#session = session
  }

  async command(...commands: readonly LabCommand[]): Promise<void> {
    const results = await this.#session.command(commands)
    for (const result of results) if (!result.ok) throw new Error(result.error)
  }

  wait(by: string): Promise<void> {
    return this.command({ type: 'advance', by })
  }

  /** Applies a manifest as the editor's Apply button does. */
  apply(text: string): Promise<void> {
    const command = ['kubectl', 'apply', '-f', 'tab.yaml']
    const body = { files: { 'tab.yaml': text } }
    this.#session.transport.connect({ method: 'POST', path: shellPath, command, body }, () => {})
    return this.wait('1s')
  }

  /** Types into the page's terminal, which sends whole lines unless a program reads single keys. */
  type(text: string): Promise<void> {
    const bytes = bytesOf(text)
    const request = { method: 'POST', path: shellPath, query: { shell: 'shell-1' } } as const
    this.#terminal ??= this.#session.transport.connect(request, (frame) => {
      if (frame.type === 'edit') this.#edit = frame.edit
      else if (frame.type === 'bytes') this.#lastOutput = frame.bytes
    })
    this.#terminal.send({ type: 'bytes', channel: 0, bytes })
    return this.wait(bytes.endsWith('\r') ? '500ms' : '50ms')
  }

  /** Types a command, and waits for the next prompt. */
  async run(command: string): Promise<void> {
    await this.type(`${command.replaceAll('\n', '\r')}\r`)
    while (!this.#lastOutput.endsWith('$ ')) await this.wait('1s')
  }

  /** Logs in to a machine, where each key is an input of its own, runs a line, and logs out. */
  async runOverSsh(machine: string, line: string): Promise<void> {
    await this.type(`ssh ${machine}\r`)
    for (const key of `${line}; exit`) await this.type(key)
    await this.run('')
  }

  /** Changes and saves the file that `kubectl edit` has opened. */
  saveEdit(change: (text: string) => string): Promise<void> {
    if (!this.#edit) throw new Error('no program has opened a file for editing')
    this.#terminal?.send({ type: 'edited', id: this.#edit.id, text: change(this.#edit.text) })
    return this.wait('500ms')
  }

  async send<T>(request: ApiRequest): Promise<T> {
    const response = this.#session.transport.send<T>(request)
    await this.wait('200ms')
    const { status, body } = await response
    if (status >= 300) throw new Error(JSON.stringify(body))
    return body as T
  }

  /** Runs a command line in a separate shell, and returns its stdout and stderr. */
  async output(line: string): Promise<string> {
    const [result] = await this.#session.command([{ type: 'typeLine', session: 'check', line }])
    if (!result?.ok) throw new Error(result?.error)
    return `${result.typed?.stdout}${result.typed?.stderr}`.trim()
  }
}
