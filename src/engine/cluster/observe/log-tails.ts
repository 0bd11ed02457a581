// Reads the ends of logs for the diagnosis. It wakes no container.

import { type Shim, shimName } from '../../node/runtime/shim'
import type { Machine } from '../../sim/machine'
import { type Systemd, systemdName } from '../../terminal-tools/login/systemd'
import { runtimeOf } from './inspection'
import { programOf } from './programs'

const journalLinesMax = 12

interface ContainerRun {
  readonly podUid: string
  readonly name: string
  readonly state: 'running' | 'exited'
}

/** Undefined if there is no such run, or if its program is only guessed. */
export function containerLogTail(
  machine: Machine | undefined,
  { podUid, name, state }: ContainerRun,
): string | undefined {
  const runs = (machine && runtimeOf(machine)?.pod(podUid).containers) ?? []
  const run = runs.findLast((one) => one.config.name === name && one.state === state)
  const shim = programOf<Shim>(machine, shimName)
  if (!run || !shim || run.guessed === 'program') return undefined
  const container = shim.container(run.id)
  const isAsleep = state === 'running' && !container?.component && !container?.loadedProcesses[0]
  return isAsleep ? undefined : shim.logs.tail(run.id, 0)
}

/** Returns the last lines of a systemd unit's latest run, or else of a system pod's container. */
export function processLogTail(
  machine: Machine,
  name: string,
  state: ContainerRun['state'],
): string | undefined {
  const systemd = machine.find(systemdName) as Systemd | undefined
  const unit = systemd?.units().find((one) => one.program === name)
  if (systemd && unit) {
    const lines = systemd.journal.lines.filter(
      (one) => one.unit === unit.name && one.pid === unit.pid,
    )
    return lines
      .slice(-journalLinesMax)
      .map(({ text }) => text)
      .join('\n')
  }
  return runtimeOf(machine)
    ?.podUids()
    .map((podUid) => containerLogTail(machine, { podUid, name, state }))
    .findLast(Boolean)
}
