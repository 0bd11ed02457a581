import type { Terminal } from '@xterm/xterm'
import type { TextToEdit } from '#engine/client/connection'
import { expandHistory } from '#engine/userland/shell/language/history-expansion'
import { PromptDetector } from '../commands/shell/prompt-detector'
import { ShellConnection } from '../commands/shell/shell-connection'
import { shellHistoryStore } from '../commands/shell/shell-history'
import type { ShellKeyboard } from '../commands/shell/shell-keyboard'
import type { ShellContainer } from '../commands/shell/shell-state'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { LineEditor } from './line-editor'
import { outputLinks } from './output-links'
import { OutputQueue } from './output-queue'
import { openScreen, terminalTheme } from './screen'
import { ScriptStart } from './script-start'
import { SharedFiles } from './shared-files'

const interrupt = '\x03'
const backspace = '\x7f'
const leftKey = '\x1b[D'
/** Ctrl+E and Ctrl+U. */
const clearLineKeys = ['\x05', '\x15']
/** Two lines in gray, short enough for the narrow terminal of presenter mode. */
const greeting =
  '\x1b[90mA simulated computer, with kubectl (or k).\r\nTab completes. Type help for more.\x1b[0m\r\n'

/**
 * One shell on the page. Connects the xterm terminal, the local line editor and the connection to
 * the engine.
 */
export class ShellView implements ShellKeyboard {
  readonly scriptStart: ScriptStart
  /** Called when a program enters or leaves the alternate screen. */
  onFullScreen: ((isFullScreen: boolean) => void) | undefined
  onDrawn?: () => void
  readonly #terminal: Terminal
  readonly #output: OutputQueue
  readonly #connection: ShellConnection
  readonly #editor: LineEditor
  readonly #page: Page
  readonly #container: HTMLElement
  readonly #observers: { disconnect(): void }[]
  /**
   * Syncs the editor's tabs with the shell's files. Undefined for a shell in a container, which has
   * its own files.
   */
  readonly #files: SharedFiles | undefined
  /** The cancel function of each edit that a program is waiting for, by edit ID. */
  readonly #pendingEdits = new Map<number, () => void>()
  readonly #prompt = new PromptDetector()
  readonly #outputListeners = new Set<(bytes: Uint8Array) => void>()
  #isRaw = false
  /**
   * Whether keys wait for the first prompt, above which they would be drawn. A container's shell
   * echoes them itself, and may print no prompt.
   */
  #awaitsFirstPrompt: boolean
  /** The text before the cursor that the user's next key replaces, as it would a selection. */
  #placeholder = ''
  /**
   * Keys that the user typed while xterm was still drawing output, when the command line's position
   * was unknown.
   */
  #pendingInput: string[] = []
  /** The latest line of this shell in the history. Undefined before the first. */
  #previousLine: string | undefined
  /** Resolves when the latest line is sent. Undefined if no line waits for the editor's tabs. */
  #sending: Promise<void> | undefined
  #takeFirstLine: (() => string | undefined) | undefined

  constructor(
    session: Session,
    target: ShellContainer | undefined,
    container: HTMLElement,
    onEnd: (reason: string) => void,
  ) {
    this.#page = session.page
    this.#container = container
    this.#awaitsFirstPrompt = !target
    this.#files = target ? undefined : new SharedFiles(session)
    const fontSize = () => Number.parseFloat(getComputedStyle(container).fontSize)
    const { terminal, fit } = openScreen(container, fontSize())
    this.#terminal = terminal
    this.#output = new OutputQueue(terminal, () => this.#resumeTyping())
    if (!target) this.#output.write(greeting)
    this.#connection = new ShellConnection(session, target, {
      write: (bytes) => this.#print(bytes),
      onMode: (isRaw) => {
        this.#isRaw = isRaw
      },
      onEdit: (edit) => this.#edit(edit),
      onEditOver: (id) => this.#cancelEdit(id),
      onEnd: (reason) => {
        this.#prompt.end()
        onEnd(reason)
      },
    })
    this.#editor = new LineEditor(
      {
        write: (text) => this.#output.write(text),
        get columns() {
          return terminal.cols
        },
        get column() {
          return terminal.buffer.active.cursorX
        },
      },
      {
        isEchoed: target !== undefined,
        get history() {
          return shellHistoryStore(session.page).getState().typedLines
        },
        submit: (line) => this.#submit(line),
        interrupt: () => this.#connection.sendInput(interrupt),
        end: () => this.#sendInOrder('\x04'),
        complete: (line, index) => this.#connection.complete(line.slice(0, index)),
      },
    )
    terminal.onData((input) => {
      this.#connection.typist = 'user'
      const erased = /^[\t\x7f\P{Cc}]/u.test(input) ? [...this.#placeholder] : []
      this.#placeholder = ''
      for (const _ of erased.slice(Number(input === backspace))) this.#handleInput(backspace)
      this.#handleInput(input)
    })
    terminal.onResize(({ cols, rows }) => this.#connection.resize(cols, rows))
    terminal.buffer.onBufferChange(({ type }) => this.onFullScreen?.(type === 'alternate'))
    terminal.registerLinkProvider(outputLinks(terminal, session))
    let wasHidden = container.clientWidth === 0
    const resizeObserver = new ResizeObserver(() => {
      terminal.options.fontSize = fontSize()
      if (wasHidden) afterNextRender(terminal, () => fit.fit())
      else fit.fit()
      wasHidden = container.clientWidth === 0
    })
    resizeObserver.observe(container)
    const themeObserver = new MutationObserver(() => {
      terminal.options.theme = terminalTheme()
    })
    themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] })
    this.scriptStart = new ScriptStart(terminal)
    this.#observers = [resizeObserver, themeObserver]
    this.#connection.resize(terminal.cols, terminal.rows)
  }

  focus(): void {
    this.#terminal.focus()
  }

  /** Types the line that `take` returns, if any, when the shell prints its first prompt. */
  typeAtPrompt(take: () => string | undefined): void {
    this.#takeFirstLine = take
  }

  /** Handles keys and pastes as if the user had just entered them. */
  typeKeys(inputs: readonly string[]): void {
    for (const input of inputs) if (input) this.#handleInput(input.replace(/\r?\n/g, '\r'))
  }

  get name(): string {
    return this.#connection.name
  }

  get isIdle(): boolean {
    return this.#prompt.isIdle
  }

  get isAtEmptyPrompt(): boolean {
    if (!this.isIdle || this.isRemote || this.#editor.text || !this.#output.isDrained) return false
    const screen = this.#terminal.buffer.active
    const line = screen.getLine(screen.baseY + screen.cursorY)
    return /[$#] $/.test(line?.translateToString(false, 0, screen.cursorX) ?? '')
  }

  get hasEnded(): boolean {
    return this.#prompt.hasEnded
  }

  get isRemote(): boolean {
    return this.#isRaw || !this.#files
  }

  offerLine(line: string, placeholder = ''): void {
    const end = placeholder ? line.indexOf(placeholder) + placeholder.length : line.length
    this.#placeholder = this.#isRaw && end < line.length ? '' : placeholder
    // A pod's shell may have no line editor.
    const moves = this.#isRaw ? [] : Array.from(line.slice(end), () => leftKey)
    for (const key of [...clearLineKeys, ...line.replaceAll('\t', ' '), ...moves])
      this.#handleInput(key)
    this.#terminal.scrollToBottom()
    this.focus()
  }

  waitForPrompt(): Promise<boolean> {
    return this.#prompt.wait()
  }

  typeLine(line: string): void {
    this.#connection.typist = 'script'
    this.#placeholder = ''
    this.#prompt.noteLineSent()
    // A tab would request a completion, and the line editor would rewrite a pasted line.
    const text = line.replaceAll('\t', '  ')
    const keys = this.#sendsRawKeys ? [`${text}\r`] : [...clearLineKeys, ...text, '\r']
    for (const key of keys) this.#handleInput(key)
    this.#terminal.scrollToBottom()
  }

  interrupt(): void {
    this.#handleInput(interrupt)
  }

  subscribeOutput(listener: (bytes: Uint8Array) => void): () => void {
    this.#outputListeners.add(listener)
    return () => this.#outputListeners.delete(listener)
  }

  close(): void {
    this.#prompt.end()
    for (const observer of this.#observers) observer.disconnect()
    for (const id of this.#pendingEdits.keys()) this.#cancelEdit(id)
    this.#files?.close()
    this.#connection.close()
    this.#terminal.dispose()
    this.#container.replaceChildren()
  }

  /** Whether keys bypass the line editor, as raw-mode and full-screen programs need. */
  get #sendsRawKeys(): boolean {
    return this.#isRaw || this.#terminal.buffer.active.type === 'alternate'
  }

  /**
   * Whether input can be handled at once: keys are sent raw, or the line's position is known or can
   * be read from an up-to-date screen.
   */
  get #canType(): boolean {
    if (this.#awaitsFirstPrompt) return false
    return this.#sendsRawKeys || this.#editor.isDrawn || this.#output.isDrained
  }

  #handleInput(input: string): void {
    if (input === interrupt) {
      this.#output.discard()
      this.#prompt.cancelWaits()
    } else if (input === '\r') this.#prompt.noteLineSent()
    if (this.#pendingInput.length === 0 && this.#canType) this.#dispatchInput(input)
    else if (input === interrupt) {
      // Ctrl+C skips the queue, because a program that prints endlessly never lets the screen catch
      // up.
      this.#pendingInput = []
      this.#editor.discard()
      this.#output.write('^C\r\n')
      this.#connection.sendInput(interrupt)
    } else this.#pendingInput.push(input)
  }

  #dispatchInput(input: string): void {
    if (this.#sendsRawKeys) this.#connection.sendInput(input)
    else this.#editor.handleInput(input)
  }

  /**
   * Redraws the command line below the output, and handles the keys that were queued while xterm
   * was drawing.
   */
  #resumeTyping(): void {
    const screen = this.#terminal.buffer.active
    // A full-screen program whose machine went down hasn't left the alternate screen.
    if (screen.type === 'alternate' && this.isIdle && !this.#isRaw) {
      const prompt = screen.getLine(screen.cursorY)?.translateToString(false, 0, screen.cursorX)
      this.#output.write(`\x1b[?1049l${prompt ?? ''}`)
      return
    }
    if (!this.#sendsRawKeys && !this.#editor.isDrawn) this.#editor.show()
    while (this.#pendingInput.length > 0 && this.#canType)
      this.#dispatchInput(this.#pendingInput.shift() as string)
    this.onDrawn?.()
  }

  #submit(line: string): void {
    this.#prompt.noteLineSent()
    this.#addToHistory(line)
    this.#sendInOrder(`${line}\r`, line.trim() === '' ? undefined : this.#files?.pushTabs())
  }

  /** Sends input after the earlier lines, and after the editor's tabs are `saved`. */
  #sendInOrder(input: string, saved?: Promise<unknown>): void {
    if (saved || this.#sending) {
      const sending = Promise.allSettled([this.#sending, saved]).then(() => {
        if (this.#sending === sending) this.#sending = undefined
        this.#connection.sendInput(input)
      })
      this.#sending = sending
    } else this.#connection.sendInput(input)
  }

  /** As in bash, the Up key recalls a line with `!!` and `!$` expanded. */
  #addToHistory(line: string): void {
    const expanded = expandHistory(line, (event) =>
      event === '!' ? this.#previousLine : undefined,
    )
    const recalled = typeof expanded === 'string' ? expanded : line
    if (/^\S/.test(recalled)) this.#previousLine = recalled
    shellHistoryStore(this.#page).getState().add(recalled)
  }

  /** Opens a program's text in the editor, until the user saves or discards it. */
  #edit({ id, path, shared, ...text }: TextToEdit): void {
    const name = shared ?? path.replace(/^\/tmp\//, '')
    const onEnd = (edited: string | undefined) => {
      this.#pendingEdits.delete(id)
      if (shared !== undefined && edited !== undefined) this.#files?.noteSaved(shared, edited)
      this.#connection.finishEdit(id, edited)
      this.focus()
    }
    // The editor calls `onEnd` synchronously if it has no room for another tab.
    const cancel = this.#page.editor.openCommandEdit({
      ...text,
      name,
      isFile: shared !== undefined,
      onEnd,
    })
    this.#pendingEdits.set(id, cancel)
  }

  #cancelEdit(id: number): void {
    this.#pendingEdits.get(id)?.()
    this.#pendingEdits.delete(id)
  }

  #print(bytes: Uint8Array): void {
    this.#awaitsFirstPrompt = false
    this.#files?.noteOutput()
    this.#editor.hide()
    this.#output.write(bytes)
    for (const listener of this.#outputListeners) listener(bytes)
    this.#prompt.noteOutput(bytes)
    const line = this.#takeFirstLine?.()
    this.#takeFirstLine = undefined
    if (line !== undefined) this.#pendingInput.push(line, '\r')
  }
}

/**
 * xterm pauses its renderer while hidden, and resumes only a frame after it is shown. If it is resized
 * before that, its scrollbar keeps the old height, and the screen is stuck at its top.
 */
function afterNextRender(terminal: Terminal, resize: () => void): void {
  const subscription = terminal.onRender(() => {
    subscription.dispose()
    resize()
  })
  terminal.refresh(0, terminal.rows - 1)
}
