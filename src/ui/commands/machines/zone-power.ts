// Powers all machines of a zone off or on at once, as in a data center outage.
import { Power, PowerOff } from 'lucide-react'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { MachineState } from '#engine/lab/state'
import { formatCount, formatList } from '../../base/words'
import type { Session } from '../../session/owners/session'
import { inGroup, type ObjectAction, type PageAction } from '../action'
import { runLabAction, subjectOfMachine, undoWith } from './machine-commands'

type Target = 'on' | 'off'

/** A notice names up to this many machines, and counts more. */
const NAMED_MACHINES_MAX = 3

/** The machines in any zone. Hosted masters are left out, because only the provider controls them. */
function zonalMachines({ lab, spec }: Session): readonly MachineState[] {
  const machines = lab.get()?.machines ?? []
  return machines.filter(({ zone, role }) => zone && !(spec.hosted && role === 'master'))
}

/** Returns the ids of a zone's machines that powering it on or off would change. */
export function machinesToPower(session: Session, zone: string, target: Target): readonly string[] {
  return zonalMachines(session)
    .filter((machine) => machine.zone === zone && (machine.power === 'off') === (target === 'on'))
    .map(({ id }) => id)
}

/** Powers a zone off or on. Undo reverts only the machines that this changed. */
export function setZonePower(session: Session, zone: string, target: Target): Promise<void> {
  const machines = machinesToPower(session, zone, target)
  const names =
    machines.length > NAMED_MACHINES_MAX
      ? formatCount(machines.length, 'machine')
      : formatList(machines)
  const actionFor = (power: Target) => ({
    commands: machines.map(
      (machine): LabCommand =>
        power === 'on'
          ? { type: 'powerOn', machine }
          : { type: 'powerOff', machine, how: 'abrupt' },
    ),
    text: `Powered ${power} ${names} in zone ${zone}.`,
    subject: subjectOfMachine(machines[0] ?? ''),
  })
  const inverse = target === 'on' ? 'off' : 'on'
  const undo = undoWith(session, `power zone ${zone} ${inverse}`, actionFor(inverse))
  return runLabAction(session, { ...actionFor(target), undo })
}

function zoneAction(session: Session, zone: string, target: Target): ObjectAction {
  return {
    id: `power-${target}-zone`,
    label: `Power ${target} zone ${zone}`,
    icon: target === 'on' ? Power : PowerOff,
    section: 'power',
    danger: target === 'off',
    needs: 'faults',
    run: () => void setZonePower(session, zone, target),
  }
}

/** The action for a machine's zone. Empty for a machine that has none, or that the provider runs. */
export function machineZoneActions(
  session: Session,
  { id, zone, power }: MachineState,
): ObjectAction[] {
  const target = power === 'off' ? 'on' : 'off'
  const machines = machinesToPower(session, zone ?? '', target)
  return zone && machines.includes(id) ? [zoneAction(session, zone, target)] : []
}

/** The page actions for each zone: Power off if a machine is on, and Power on if one is off. */
export function zoneActions(session: Session): readonly PageAction[] {
  const actions = new Map<string, Omit<PageAction, 'group'>>()
  for (const { zone = '', power } of zonalMachines(session)) {
    const target = power === 'off' ? 'on' : 'off'
    const id = `power-${target}-zone ${zone}`
    if (actions.has(id)) continue
    const action = zoneAction(session, zone, target)
    actions.set(id, { ...action, id, keywords: 'outage failure', objectName: zone })
  }
  return inGroup('Cluster', [...actions.values()])
}
