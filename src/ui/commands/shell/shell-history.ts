import { readSetting } from '../../base/settings'
import { savedStore } from '../../base/stores'

const HISTORY_MAX = 500

interface ShellHistory {
  /** The command lines, oldest first. */
  readonly lines: readonly string[]
  add(line: string): void
}

/** The command history that all shells share. It is saved in `localStorage`. */
export const useShellHistory = savedStore<ShellHistory>(
  ({ lines }) => ({ typedLines: lines }),
  (set, get) => ({
    lines: readSetting<readonly string[]>('typedLines', []),
    add: (line) => {
      const { lines } = get()
      // Like bash with `HISTCONTROL=ignoreboth`: skip lines that start with a space, and repeats.
      if (line.trim() === '' || line.startsWith(' ') || lines.at(-1) === line) return
      set({ lines: [...lines, line].slice(-HISTORY_MAX) })
    },
  }),
)
