import type { LabCommand } from '#engine/lab/commands/commands'
import type { RuntimeName } from '#engine/lab/spec/spec'
import type { LabState, MachineState } from '#engine/lab/state'
import { durationText } from '../../base/time'
import { isSystemdUnit } from '../../kinds/machine/component-catalog'
import { type Session, timeOf } from '../../session/owners/session'
import type { Subject } from '../../session/subject'
import { kubectl } from '../kubectl'
import { runLab } from '../lab'
import { notifyDone, type UndoableAction } from '../undo-history'
import { restoreCutsCommands, restoreFaultsCommands } from './network-restore'

export function subjectOfMachine(machine: string): Subject {
  return { kind: 'machine', key: machine }
}

interface LabAction {
  readonly commands: readonly LabCommand[]
  readonly text: string
  readonly subject?: Subject | undefined
  readonly undo?: Pick<UndoableAction, 'undoes' | 'undo'>
  /** The sentence that explains why the action can't be undone. Undefined if it can. */
  readonly final?: string
}

/** Runs an action's lab commands, and shows its notice if all of them succeed. */
export async function runLabAction(
  session: Session,
  { commands, final, ...notice }: LabAction,
): Promise<void> {
  const before = timeOf(session)
  const results = await runLab(session, commands)
  const hasFailed = results.length === 0 || results.some((result) => !result.ok)
  if (hasFailed) return
  notifyDone(session, { ...notice, final: final ? { why: final, before } : undefined })
}

/** Builds an undo that runs the inverse lab commands. */
export function undoWith(
  session: Session,
  undoes: string,
  inverse: Pick<LabAction, 'commands' | 'text' | 'subject'>,
): Pick<UndoableAction, 'undoes' | 'undo'> {
  return { undoes, undo: () => runLabAction(session, inverse) }
}

/** Powers a machine off, abruptly or with a graceful shutdown. */
export function powerOff(session: Session, machine: string, how: 'abrupt' | 'graceful') {
  const subject = subjectOfMachine(machine)
  const commands = [{ type: 'powerOn', machine }] as const
  return runLabAction(session, {
    commands: [{ type: 'powerOff', machine, how }],
    text:
      how === 'abrupt'
        ? `Powered off ${machine}.`
        : `Shutting down ${machine}. Its containers stop first.`,
    subject,
    undo: undoWith(session, `power ${machine} on`, {
      commands,
      text: `Powered on ${machine}.`,
      subject,
    }),
  })
}

export function powerOn(session: Session, machine: string) {
  const subject = subjectOfMachine(machine)
  const inverse = {
    commands: [{ type: 'powerOff', machine, how: 'abrupt' }],
    text: `Powered off ${machine}.`,
    subject,
  } as const
  return runLabAction(session, {
    commands: [{ type: 'powerOn', machine }],
    text: `Powered on ${machine}.`,
    subject,
    undo: undoWith(session, `power ${machine} off`, inverse),
  })
}

export function restartMachine(session: Session, machine: string) {
  return runLabAction(session, {
    commands: [{ type: 'restart', machine }],
    text: `Restarted ${machine}.`,
    subject: subjectOfMachine(machine),
    final: 'It boots again automatically.',
  })
}

/** Strips the pod from the name of a process that runs in one. */
export function shortProcessName(process: string): string {
  return process.split('/').at(-1) ?? process
}

export function killProcess(session: Session, machine: string, process: string) {
  const name = shortProcessName(process)
  const host = session.lab.get()?.machines.find(({ id }) => id === machine)
  return runLabAction(session, {
    commands: [{ type: 'crashProcess', machine, process }],
    text: `Killed ${name} on ${machine}.`,
    subject: subjectOfMachine(machine),
    final: restartText(name, host),
  })
}

function restartText(process: string, machine: MachineState | undefined): string {
  if (machine && isSystemdUnit(machine, process)) return 'systemd restarts it automatically.'
  return process === 'containerd-shim'
    ? 'Its containers stopped. The kubelet restarts them.'
    : 'The kubelet restarts it automatically.'
}

function hasLinkFaults(state: LabState | undefined, machine: string): boolean {
  const touches = ({ id, links }: MachineState) =>
    links.some(({ to }) => id === machine || to === machine)
  return state?.machines.some(touches) ?? false
}

/**
 * Returns the undo of an action on a machine's links. It runs `restore` if they have faults now,
 * and otherwise reconnects the machine.
 */
function undoOfLinks(session: Session, machine: string, restore: readonly LabCommand[]) {
  const subject = subjectOfMachine(machine)
  if (hasLinkFaults(session.lab.get(), machine)) {
    const text = `Restored the connections of ${machine}.`
    return undoWith(session, `restore the connections of ${machine}`, {
      commands: restore,
      text,
      subject,
    })
  }
  const commands = [{ type: 'reconnect', machine }] as const
  return undoWith(session, `reconnect ${machine}`, {
    commands,
    text: `Reconnected ${machine}.`,
    subject,
  })
}

interface Isolation {
  readonly from: 'peers' | 'all'
  readonly direction: 'both' | 'in' | 'out'
}

const ISOLATION_PHRASES: { readonly [direction in Isolation['direction']]: string } = {
  both: 'is cut off from',
  in: 'no longer receives traffic from',
  out: 'can no longer send traffic to',
}

export function isolate(session: Session, machine: string, { from, direction }: Isolation) {
  const others = from === 'peers' ? 'the other masters' : 'the network'
  const counterpart = from === 'all' && direction !== 'both' ? 'other machines' : others
  return runLabAction(session, {
    commands: [{ type: 'isolate', machine, from, direction }],
    text: `${machine} ${ISOLATION_PHRASES[direction]} ${counterpart}.`,
    subject: subjectOfMachine(machine),
    undo: undoOfLinks(session, machine, restoreCutsCommands(session.lab.get())),
  })
}

interface Slowness {
  readonly latencyMicros: number
  readonly lossPermille: number
}

export function slowDown(session: Session, machine: string, slowness: Slowness) {
  const { latencyMicros, lossPermille } = slowness
  const millis = latencyMicros / 1000
  const latencyText = millis < 1000 ? `${millis} ms` : durationText(latencyMicros)
  const loss = lossPermille > 0 ? ` and ${lossPermille / 10}% packet loss` : ''
  return runLabAction(session, {
    commands: [{ type: 'slowLinks', machine, latency: `${millis}ms`, lossPermille }],
    text: `Slowed ${machine}: ${latencyText} added latency${loss}.`,
    subject: subjectOfMachine(machine),
    undo: undoOfLinks(session, machine, restoreFaultsCommands(session.lab.get(), machine)),
  })
}

export function reconnect(session: Session, machine: string) {
  return runLabAction(session, {
    commands: [{ type: 'reconnect', machine }],
    text: `Reconnected ${machine}.`,
    subject: subjectOfMachine(machine),
    undo: undoOfLinks(session, machine, restoreFaultsCommands(session.lab.get(), machine)),
  })
}

/** Cuts or restores the network link between two machines, in one direction or both. */
export function setLinkCut(
  session: Session,
  link: { readonly from: string; readonly to: string; readonly both: boolean },
  cut: boolean,
) {
  const { from, to, both } = link
  const commandsFor = (type: 'cutLink' | 'healLink'): LabCommand[] => [
    { type, from, to },
    ...(both ? [{ type, from: to, to: from } as const] : []),
  ]
  const between = both ? `between ${from} and ${to}` : `from ${from} to ${to}`
  const text = (isCut: boolean) => `${isCut ? 'Cut' : 'Restored'} the connection ${between}.`
  const subject = subjectOfMachine(from)
  const before = session.lab.get()
  const restore = cut ? restoreCutsCommands(before) : restoreFaultsCommands(before, from)
  return runLabAction(session, {
    commands: commandsFor(cut ? 'cutLink' : 'healLink'),
    text: text(cut),
    subject,
    undo: undoWith(session, `${cut ? 'restore' : 'cut'} the connection ${between}`, {
      commands:
        hasLinkFaults(before, from) || hasLinkFaults(before, to)
          ? restore
          : commandsFor('healLink'),
      text: text(!cut),
      subject,
    }),
  })
}

/** Omitted fields default to the cluster's settings. */
export interface NewWorkerOptions {
  readonly cpu?: string
  readonly memory?: string
  readonly zone?: string
  readonly runtime?: RuntimeName
  /** In a cloud cluster, whether the machine is the user's own rather than the provider's. */
  readonly own?: boolean
}

export async function addWorker(session: Session, options: NewWorkerOptions): Promise<void> {
  const before = new Set(session.lab.get()?.machines.map(({ id }) => id))
  const results = await runLab(session, [{ type: 'addWorker', ...options }])
  if (results.length === 0 || results.some((result) => !result.ok)) return
  const state = await session.engine.lab.state().catch(() => undefined)
  const machine = state?.machines.findLast(({ id }) => !before.has(id))?.id
  if (!machine) return
  const subject = subjectOfMachine(machine)
  notifyDone(session, {
    text: `Added ${machine}. It's booting.`,
    subject,
    undo: { undoes: `remove ${machine}`, undo: () => removeWorker(session, machine) },
  })
}

/** Whether a machine is an instance at the cloud provider. */
export const isRented = ({ lab }: Session, id: string): boolean =>
  lab.get()?.provider?.instances.some(({ machine }) => machine === id) === true

export function removeWorker(session: Session, machine: string) {
  const nodeFate = isRented(session, machine)
    ? 'is deleted within a minute'
    : 'remains until you delete it'
  return runLabAction(session, {
    commands: [{ type: 'removeWorker', machine }],
    text: `Removed ${machine}. Its Node object ${nodeFate}.`,
    subject: subjectOfMachine(machine),
    final: "You can't undo this.",
  })
}

export async function setCordon(session: Session, node: string, cordoned: boolean): Promise<void> {
  const text = (value: boolean) => `node/${node} ${value ? 'cordoned' : 'uncordoned'}`
  const subject = subjectOfMachine(node)
  if (!(await patchCordon(session, node, cordoned))) return
  notifyDone(session, {
    text: text(cordoned),
    subject,
    undo: {
      undoes: `${cordoned ? 'uncordon' : 'cordon'} ${node}`,
      undo: async () => {
        if (!(await patchCordon(session, node, !cordoned))) return
        notifyDone(session, { text: text(!cordoned), subject })
      },
    },
  })
}

export function patchCordon(session: Session, node: string, cordoned: boolean): Promise<boolean> {
  return kubectl(session, [cordoned ? 'cordon' : 'uncordon', node])
}
