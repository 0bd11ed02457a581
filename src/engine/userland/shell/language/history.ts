/** The default of `HISTSIZE`. */
const commandsMax = 500

/** The commands that were typed into one bash. It is immutable, so a subshell can share it. */
export interface ShellHistory {
  /** Oldest first. */
  readonly commands: readonly string[]
  /** The number of the oldest command. */
  readonly firstNumber: number
}

export const emptyHistory: ShellHistory = { commands: [], firstNumber: 1 }

/** Like `HISTCONTROL=ignoreboth`, skips a command that starts with a space, and a repeat. */
export function addToHistory(history: ShellHistory, typed: string): ShellHistory {
  const command = typed.replaceAll('\\\n', '').trimEnd()
  if (command === '' || command.startsWith(' ') || command === history.commands.at(-1))
    return history
  const dropped = history.commands.length < commandsMax ? 0 : 1
  return {
    commands: [...history.commands.slice(dropped), command],
    firstNumber: history.firstNumber + dropped,
  }
}

/** Returns the command for an event such as `!`, `12`, `-2` or `kubectl`. Undefined if there is none. */
export function findEvent(
  { commands, firstNumber }: ShellHistory,
  event: string,
): string | undefined {
  const number = event === '!' ? -1 : Number(event)
  if (!/^[!\d-]/.test(event)) return commands.findLast((command) => command.startsWith(event))
  return commands[number < 0 ? commands.length + number : number - firstNumber]
}
