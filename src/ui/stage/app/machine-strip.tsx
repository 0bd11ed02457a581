import '../cards/machine.css'
import { useState } from 'react'
import type { MachineState } from '#engine/lab/state'
import { useMachine } from '../../marks/machine-hooks'
import { usePage, useSession } from '../../session/owners/contexts'
import { useLab } from '../../session/sources/hooks'
import { useMastersHidden } from '../../session/view/curtain-state'
import { chooseView, directionStore } from '../../session/view/direction-state'
import { useListed } from '../../session/view/pointed-at'
import { select, uiStore } from '../../session/view/ui-state'
import { nodeState, physicalState } from '../cards/machine-words'
import { PowerButton } from '../cards/power-button'

const PER_ROLE_MAX = 8

/** Lists the first machines of each role, then any others that are off, so that a power-off moves no listed machine. */
function listMachines(machines: readonly MachineState[], hidesMasters: boolean) {
  const roles = hidesMasters ? ['worker'] : ['worker', 'master', 'etcd']
  const groups = roles.map((role) => machines.filter((machine) => machine.role === role))
  const rest = groups.flatMap((group) => group.slice(PER_ROLE_MAX))
  const ids = [...groups, rest.filter(({ power }) => power === 'off')].flatMap((group) =>
    group.slice(0, PER_ROLE_MAX).map(({ id }) => id),
  )
  return { ids, more: groups.flat().length - ids.length }
}

/** The row of machines below the App view. Hovering, focusing or selecting a machine outlines its pods. */
export function MachineStrip() {
  const page = usePage()
  const hidesMasters = useMastersHidden(useSession())
  const { ids, more } = useLab(
    (lab) => listMachines(lab?.machines ?? [], hidesMasters),
    [hidesMasters],
  )
  const isDirected = directionStore.use(({ shown }) => shown.focus.length > 0 || !!shown.open)
  const selected = uiStore.use(({ selection }) => selection?.kind === 'machine' && selection.key)
  const [pointed, setPointed] = useState<string>()
  if (isDirected || ids.length === 0) return null
  const outlined = pointed ?? selected
  return (
    <>
      {outlined && (
        <style>{`.stage .pod-cell[data-node="${CSS.escape(outlined)}"] { outline: 3px solid var(--accent) }`}</style>
      )}
      <ul className="machine-strip enlarged" aria-label="Machines of the cluster">
        {ids.map((id) => (
          <StripMachine key={id} id={id} isSelected={id === selected} onPoint={setPointed} />
        ))}
        {more > 0 && (
          <li className="card">
            <button type="button" onClick={() => chooseView(page, 'machines')}>
              Show {more} more
            </button>
          </li>
        )}
      </ul>
    </>
  )
}

interface Props {
  readonly id: string
  readonly isSelected: boolean
  onPoint(id: string | undefined): void
}

function StripMachine({ id, isSelected, onPoint }: Props) {
  const page = usePage()
  const facts = useMachine(id)
  const listed = useListed({ kind: 'machine', key: id })
  if (!facts) return null
  const { machine, view } = facts
  const state = physicalState(view) ?? nodeState(view)
  return (
    <li
      className="card"
      data-testid="strip-machine"
      data-name={id}
      data-listed={listed}
      data-power={machine.power}
      onPointerEnter={() => onPoint(id)}
      onPointerLeave={() => onPoint(undefined)}
      onFocus={() => onPoint(id)}
      onBlur={() => onPoint(undefined)}
    >
      <button
        type="button"
        title={view.sentence}
        aria-pressed={isSelected}
        onClick={() => select(page, { kind: 'machine', key: id })}
      >
        {view.label}{' '}
        {state && (
          <span className="state-words machine-state" data-tone={state.tone}>
            {state.texts[0]}
          </span>
        )}
      </button>
      <PowerButton machine={machine} isInStrip />
    </li>
  )
}
