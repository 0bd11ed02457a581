import type { Terminal } from '@xterm/xterm'
import type { TextToEdit } from '../../client/connection'
import { editText } from '../commands/editor-registry'
import { useShellHistory } from '../commands/shell-history'
import type { ShellContainer } from '../commands/shell-state'
import type { Session } from '../session/session'
import { LineEditor } from './line-editor'
import { OutputQueue } from './output-queue'
import { podLinks } from './pod-links'
import { openScreen, themeOf } from './screen'
import { SharedFiles } from './shared-files'
import { ShellConnection } from './shell-connection'

const interrupt = '\x03'

/**
 * One shell on the page. Connects the xterm terminal, the local line editor and the connection to
 * the engine.
 */
export class ShellView {
  readonly #terminal: Terminal
  readonly #output: OutputQueue
  readonly #connection: ShellConnection
  readonly #editor: LineEditor
  readonly #box: HTMLElement
  readonly #observers: { disconnect(): void }[]
  /**
   * Syncs the editor's tabs with the shell's files. Undefined for a shell in a container, which has
   * its own files.
   */
  readonly #files: SharedFiles | undefined
  /** The cancel function of each edit that a program is waiting for, by edit ID. */
  readonly #awaited = new Map<number, () => void>()
  #isRaw = false
  /**
   * Input that arrived while output was still being drawn, when the line's position was unknown.
   */
  #early: string[] = []
  /** The line to put at the prompt once the screen is up to date. Undefined if there is none. */
  #offered: string | undefined

  constructor(
    session: Session,
    place: ShellContainer | undefined,
    box: HTMLElement,
    onEnd: (why: string) => void,
  ) {
    this.#box = box
    this.#files = place ? undefined : new SharedFiles(session)
    const fontSize = Number.parseFloat(getComputedStyle(box).fontSize)
    const { terminal, fit } = openScreen(box, fontSize)
    this.#terminal = terminal
    this.#output = new OutputQueue(terminal, () => this.#resumeTyping())
    this.#connection = new ShellConnection(session, place, {
      write: (bytes) => this.#print(bytes),
      onMode: (isRaw) => {
        this.#isRaw = isRaw
      },
      onEdit: (edit) => this.#edit(edit),
      onEditOver: (id) => this.#takeBack(id),
      onEnd,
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
        isEchoed: place !== undefined,
        get history() {
          return useShellHistory.getState().lines
        },
        submit: (line) => this.#submit(line),
        interrupt: () => this.#connection.type(interrupt),
        end: () => this.#connection.type('\x04'),
        complete: (line, at) => this.#connection.complete(line.slice(0, at)),
      },
    )
    terminal.onData((typed) => this.#take(typed))
    terminal.onResize(({ cols, rows }) => this.#connection.resize(cols, rows))
    terminal.registerLinkProvider(podLinks(terminal, session))
    // Leaves Cmd+K to the page's command palette. The terminal handles all other keys.
    terminal.attachCustomKeyEventHandler((event) => !isForThePage(event))
    const resizing = new ResizeObserver(() => fit.fit())
    resizing.observe(box)
    const themes = new MutationObserver(() => {
      terminal.options.theme = themeOf(box)
    })
    themes.observe(document.documentElement, { attributeFilter: ['data-theme'] })
    this.#observers = [resizing, themes]
    this.#connection.resize(terminal.cols, terminal.rows)
  }

  focus(): void {
    this.#terminal.focus()
  }

  /** Puts a line at the prompt for the user to run. */
  offer(line: string): void {
    this.#offered = line
    this.#output.write('')
  }

  close(): void {
    for (const observer of this.#observers) observer.disconnect()
    for (const id of this.#awaited.keys()) this.#takeBack(id)
    this.#files?.close()
    this.#connection.close()
    this.#terminal.dispose()
    this.#box.replaceChildren()
  }

  /** Whether keys bypass the line editor, as raw-mode and full-screen programs need. */
  get #wantsKeys(): boolean {
    return this.#isRaw || this.#terminal.buffer.active.type === 'alternate'
  }

  /**
   * Whether input can be handled at once: keys are sent raw, or the line's position is known or can
   * be read from an up-to-date screen.
   */
  get #canType(): boolean {
    return this.#wantsKeys || this.#editor.isPlaced || this.#output.isDrained
  }

  #take(typed: string): void {
    if (typed === interrupt) this.#output.discard()
    if (this.#early.length === 0 && this.#canType) this.#type(typed)
    else if (typed === interrupt) {
      // Ctrl+C skips the queue, because a program that prints endlessly never lets the screen catch
      // up.
      this.#early = []
      this.#editor.drop()
      this.#output.write('^C\r\n')
      this.#connection.type(interrupt)
    } else this.#early.push(typed)
  }

  #type(typed: string): void {
    if (this.#wantsKeys) this.#connection.type(typed)
    else this.#editor.type(typed)
  }

  /** Redraws the line below the output, and handles the keys that had to wait for the screen. */
  #resumeTyping(): void {
    if (!this.#wantsKeys && !this.#editor.isPlaced) this.#editor.show()
    const offered = this.#offered
    this.#offered = undefined
    if (offered !== undefined) this.#editor.put(offered)
    while (this.#early.length > 0 && this.#canType) this.#type(this.#early.shift() as string)
  }

  #submit(line: string): void {
    useShellHistory.getState().add(line)
    const run = () => this.#connection.type(`${line}\r`)
    const sent = line.trim() === '' ? undefined : this.#files?.send()
    if (sent) sent.then(run, run)
    else run()
  }

  /** Opens a program's text in the editor, until the user saves or discards it. */
  #edit({ id, path, shared, ...text }: TextToEdit): void {
    const name = shared ?? path.replace(/^\/tmp\//, '')
    const onEnd = (edited: string | undefined) => {
      this.#awaited.delete(id)
      if (shared !== undefined && edited !== undefined) this.#files?.noteSaved(shared, edited)
      this.#connection.edited(id, edited)
      this.focus()
    }
    // `onEnd` may be called at once, if the editor has no room for another tab.
    const takeBack = editText({ ...text, name, isFile: shared !== undefined, onEnd })
    this.#awaited.set(id, takeBack)
  }

  #takeBack(id: number): void {
    this.#awaited.get(id)?.()
    this.#awaited.delete(id)
  }

  #print(bytes: Uint8Array): void {
    this.#files?.noteOutput()
    this.#editor.hide()
    this.#output.write(bytes)
  }
}

const isForThePage = ({ ctrlKey, metaKey, key }: KeyboardEvent) =>
  (ctrlKey || metaKey) && key.toLowerCase() === 'k' && metaKey
