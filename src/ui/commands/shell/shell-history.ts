import { savedStore } from '../../session/owners/stores'

const HISTORY_MAX = 500

interface ShellHistory {
  /** The command lines, oldest first. */
  readonly typedLines: readonly string[]
  add(line: string): void
}

/** The command history that all shells share. It is saved in `localStorage`. */
export const shellHistoryStore = savedStore<ShellHistory>(['typedLines'], (set, get) => ({
  add: (line) => {
    const lines = get().typedLines
    // Like bash with `HISTCONTROL=ignoreboth`: skip lines that start with a space, and repeats.
    if (line.trim() === '' || line.startsWith(' ') || lines.at(-1) === line) return
    set({ typedLines: [...lines, line].slice(-HISTORY_MAX) })
  },
}))
