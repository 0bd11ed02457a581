import type { TerminalCommand } from '../../lab/inspections/inspection'
import type { Micros } from '../../sim/time'
import { type Bytes, textOf } from '../../std/bytes'

/** Appends the commands that one terminal's shell runs to a list. It doesn't affect the run. */
export function terminalLog(commands: TerminalCommand[], now: () => Micros) {
  /** Undefined at the prompt. */
  let running: TerminalCommand | undefined
  const update = (fields: Partial<TerminalCommand>) => void Object.assign(running ?? {}, fields)
  const onInterrupt = () => update({ interruptedAt: now() })
  return {
    onInterrupt,
    onCommand(line: string | undefined): void {
      // A command that is still running is a nested shell, which reports its own commands.
      if (line && running) commands.splice(commands.lastIndexOf(running), 1)
      running = line ? { line, at: now(), input: '' } : undefined
      if (running) commands.push(running)
    },
    onRead(bytes: Bytes, isRaw: boolean): void {
      if (bytes === '\x03') onInterrupt()
      else if (running)
        update(isRaw ? { readsKeys: true } : { input: running.input + textOf(bytes) })
    },
    onEdit: (text: string | undefined) => update({ edit: { text } }),
  }
}

export type TerminalLog = ReturnType<typeof terminalLog>
