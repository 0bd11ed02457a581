import type { Move, Script } from '#teaching/lessons/format/lesson'
import { splitCommands } from '#teaching/lessons/format/script'
import { runLab } from '../../commands/lab'
import { PromptDetector } from '../../commands/shell/prompt-detector'
import { ShellConnection } from '../../commands/shell/shell-connection'
import { saveTabs } from '../../commands/shell/tab-files'
import type { Session } from '../../session/owners/session'
import { outputRecorder } from '../command-output'

/** Returns a script's commands as whole lines, so that `a; b` is one command. */
export function typedCommands(script: Script): readonly { text: string; line: number }[] {
  const lines = script.text.split('\n')
  const starts = [...new Set(splitCommands(script).map(({ line }) => line - script.line))]
  return starts.map((start, index) => ({
    text: lines
      .slice(start, starts[index + 1])
      .join('\n')
      .replace(/(\n(#.*)?)+$/, '')
      .trim(),
    line: script.line + start,
  }))
}

/** A shell without a screen. Unlike the lab command `typeLine`, it runs at the clock's speed. */
export class ScriptShell {
  readonly #session: Session
  readonly #connection: ShellConnection
  readonly #prompt = new PromptDetector()
  #onOutput = (_bytes: Uint8Array) => {}

  constructor(session: Session) {
    this.#session = session
    this.#connection = new ShellConnection(session, undefined, {
      write: (bytes) => {
        this.#onOutput(bytes)
        this.#prompt.noteOutput(bytes)
      },
      onMode: () => {},
      onEdit: ({ id }) => this.#connection.finishEdit(id, undefined),
      onEditOver: () => {},
      onEnd: () => this.#prompt.end(),
    })
    this.#connection.typist = 'script'
  }

  /** Publishes each command's output in `useCommandOutputs`. Resolves early if the shell ends. */
  async play(moves: readonly Move[]): Promise<void> {
    if (!(await this.#prompt.wait())) return
    const edited = await this.#saveEdits()
    for (const move of moves) {
      if (move.type === 'script')
        for (const { text, line } of typedCommands(move)) await this.#type(text, line)
      else if (!edited.includes(move.name))
        await runLab(this.#session, [{ type: 'writeFile', path: move.name, text: move.text }])
    }
  }

  /** Writes an example's tabs to their files, as the terminal does. Returns the edited ones' names. */
  async #saveEdits(): Promise<readonly string[]> {
    const { page } = this.#session
    if (!page.isExample) return []
    await saveTabs(this.#session)
    return page.editor.userFiles().map(({ name }) => name)
  }

  async #type(command: string, line: number): Promise<void> {
    for (const text of command.split('\n')) {
      if (!this.#prompt.isIdle) return
      this.#onOutput = outputRecorder(this.#session.page, text, line)
      this.#prompt.noteLineSent()
      this.#connection.sendInput(`${text}\r`)
      await this.#prompt.wait()
    }
  }

  close(): void {
    this.#onOutput = () => {}
    this.#prompt.end()
    this.#connection.close()
  }
}
