import type { IMarker, Terminal } from '@xterm/xterm'

/** Follows the line at which a script began, because a low terminal shows only the end of its output. */
export class ScriptStart {
  /** Receives the number of the script's lines that are above the screen. */
  onChange: (hiddenCount: number) => void = () => {}
  readonly #terminal: Terminal
  #marker: IMarker | undefined

  constructor(terminal: Terminal) {
    this.#terminal = terminal
    terminal.onScroll(() => this.#report())
    terminal.onKey(() => this.#moveTo(undefined))
  }

  mark(): void {
    this.#moveTo(this.#terminal.registerMarker())
  }

  show(): void {
    this.#terminal.scrollToLine(this.#marker?.line ?? 0)
  }

  #moveTo(marker: IMarker | undefined): void {
    this.#marker?.dispose()
    this.#marker = marker
    this.#report()
  }

  #report(): void {
    const { viewportY } = this.#terminal.buffer.active
    this.onChange(Math.max(0, viewportY - (this.#marker?.line ?? viewportY)))
  }
}
