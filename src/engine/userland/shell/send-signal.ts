// Linux's `kill(2)`, for the programs and builtins that send signals.
import type { Task } from '../../sim/task'
import { findProcess, type ListedProcess } from './listed-process'
import { reportUnsimulated } from './options'
import type { Process } from './process'
import type { Signal } from './signals'

const stopSignals: ReadonlySet<Signal> = new Set(['STOP', 'TSTP', 'TTIN', 'TTOU'])

/** 0 names the sender's group, -1 all but PID 1 and the sender, and a lower number a group. */
function targetsOf(sender: Process, pid: number): readonly ListedProcess[] {
  if (pid > 0) return [findProcess(sender.computer, pid) ?? []].flat()
  const { processes } = sender.computer
  if (pid === -1) return processes.all.filter((other) => ![1, sender.pid].includes(other.pid))
  const group = pid === 0 ? processes.find(sender.pid)?.group : -pid
  return processes.all.filter((other) => other.group === group)
}

/**
 * Sends a signal, or only checks the permission if `signal` is undefined. Returns the error's
 * message, or undefined on success.
 */
export function* sendSignal(
  sender: Process,
  pid: number,
  signal: Signal | undefined,
): Task<string | undefined> {
  const targets = targetsOf(sender, pid)
  if (targets.length === 0) return 'No such process'
  return (yield* signalProcesses(sender, targets, signal)) ? undefined : 'Operation not permitted'
}

/** Signals those of the targets that the sender may signal. Returns false if there are none. */
export function* signalProcesses(
  sender: Process,
  targets: readonly ListedProcess[],
  signal: Signal | undefined,
): Task<boolean> {
  const { uid } = sender.files.user
  const permitted = targets.filter(({ files }) => uid === 0 || files.user.uid === uid)
  // From its own namespace, PID 1 gets only the signals that it handles: pid_namespaces(7).
  const canBeHandled = signal !== 'KILL' && signal !== 'STOP'
  for (const target of permitted) {
    if (!signal || (target.pid === 1 && !canBeHandled)) continue
    if (stopSignals.has(signal)) yield* reportUnsimulated(sender, [`SIG${signal}`])
    else target.signal(signal)
  }
  return permitted.length > 0
}
