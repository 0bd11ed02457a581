import { memo, useCallback, useState } from 'react'
import { Label } from 'react-aria-components/Label'
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup'
import type { NetworkGroups } from '#engine/lab/commands/commands'
import { groupSizeMax } from '#engine/lab/commands/parse-command'
import type { MachineRole, MachineState } from '#engine/lab/state'
import { formatCount } from '../../base/words'
import { defaultGroups } from '../../kinds/machine/split'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { hidesExplanations, spoilersOf } from '../../session/teaching/spoilers'
import { areMastersHidden } from '../../session/view/curtain-state'
import { splitNetwork } from '../machines/network-split'
import { PromptDialog } from './prompt-dialog'

const SIDES = ['Left', 'Both', 'Right'] as const
type NetworkSide = (typeof SIDES)[number]

const ROLES: readonly MachineRole[] = ['master', 'etcd', 'worker', 'load-balancer']

/** Returns the machines that the dialog lists, and how many workers it leaves out. */
function listedMachines(session: Session) {
  const all = session.lab.get()?.machines ?? []
  const roles = areMastersHidden(session, session) ? ROLES.slice(2) : ROLES
  const byRole = roles.map((role) => all.filter((machine) => machine.role === role))
  // Leave room for the control plane, so that no side can exceed the lab's limit.
  const workersMax = groupSizeMax / 2
  const machines = byRole.flatMap((tier) => tier.slice(0, workersMax))
  return { machines, omitted: byRole.flat().length - machines.length }
}

function sidesOf([left, right]: NetworkGroups): ReadonlyMap<string, NetworkSide> {
  return new Map([
    ...left.map((id) => [id, 'Left'] as const),
    ...right.map((id) => [id, 'Right'] as const),
  ])
}

/** The dialog in which the user puts machines on the two sides of a network partition. */
export function SplitDialog() {
  const session = useSession()
  const [{ machines, omitted }] = useState(() => listedMachines(session))
  const [sides, setSides] = useState(() =>
    sidesOf(session.lab.get()?.split ?? defaultGroups(machines)),
  )
  const move = useCallback(
    (id: string, side: NetworkSide) => setSides((before) => new Map(before).set(id, side)),
    [],
  )
  const ids = [...new Set([...machines.map(({ id }) => id), ...sides.keys()])]
  const on = (side: NetworkSide) => ids.filter((id) => sides.get(id) === side)
  const groups = [on('Left'), on('Right')] as const
  const isComplete = groups.every((group) => group.length > 0)
  return (
    <PromptDialog
      title="Split the network"
      submitLabel="Split network"
      disabled={!isComplete}
      onSubmit={() => void splitNetwork(session, groups)}
    >
      <p className="text-[13px] text-muted">
        Machines on the left can't reach machines on the right. The others reach both sides.
      </p>
      <div className="-mx-1 mt-2 max-h-[46vh] space-y-1 overflow-auto p-1">
        {machines.map(({ id }, index) => (
          <MachineRow
            key={id}
            id={id}
            side={sides.get(id) ?? 'Both'}
            isFirst={index === 0}
            onMove={move}
          />
        ))}
      </div>
      {omitted > 0 && (
        <p className="mt-2 text-[13px] text-muted">
          {formatCount(omitted, 'more worker')} will reach both sides.
        </p>
      )}
      <p className="mt-3 text-[13px] font-medium" role="status">
        {isComplete
          ? etcdText(session, machines, groups)
          : 'Put at least one machine on each side.'}
      </p>
    </PromptDialog>
  )
}

/** Describes how the groups divide etcd's members. Empty if the dialog lists none. */
function etcdText(session: Session, listed: readonly MachineState[], groups: NetworkGroups) {
  const members = session.lab.get()?.etcd.map(({ machine }) => machine) ?? []
  if (!listed.some(({ id }) => members.includes(id))) return ''
  const [left, right] = groups.map((group) => members.filter((id) => group.includes(id)).length)
  const needed = Math.floor(members.length / 2) + 1
  const rule = hidesExplanations(spoilersOf(session.page))
    ? ''
    : ` A write needs ${needed} of ${members.length}.`
  return `etcd members: ${left} left, ${right} right.${rule}`
}

interface RowProps {
  readonly id: string
  readonly side: NetworkSide
  readonly isFirst: boolean
  onMove(id: string, side: NetworkSide): void
}

const MachineRow = memo(function MachineRow({ id, side, isFirst, onMove }: RowProps) {
  return (
    <RadioGroup
      value={side}
      orientation="horizontal"
      onChange={(next) => onMove(id, next as NetworkSide)}
      className="flex items-center gap-1.5"
    >
      <Label className="min-w-0 flex-1 text-[13px] font-medium wrap-anywhere">{id}</Label>
      {SIDES.map((choice) => (
        <Radio
          key={choice}
          value={choice}
          autoFocus={isFirst && choice === side}
          className="btn relative"
        >
          {choice}
        </Radio>
      ))}
    </RadioGroup>
  )
})
