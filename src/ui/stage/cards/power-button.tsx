import { Power } from 'lucide-react'
import type { MachineState } from '#engine/lab/state'
import { powerOff, powerOn } from '../../commands/machines/machine-commands'
import { supports } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import { powerButtonId } from '../../session/view/bubble-state'
import { StageButton } from '../stage-item'

interface Props {
  readonly machine: MachineState
  /** Whether the button is outside the surface, so that Tab reaches it instead of the arrow keys. */
  readonly isInStrip?: boolean
}

/** The button that cuts a machine's power, or restores it. */
export function PowerButton({ machine: { id, power }, isInStrip }: Props) {
  const session = useSession()
  if (!supports(session, 'faults')) return null
  const isOff = power === 'off'
  const label = `Power ${isOff ? 'on' : 'off'} ${id}`
  const Button = isInStrip ? 'button' : StageButton
  return (
    <Button
      id={powerButtonId(id)}
      className="round-button power-button nopan"
      aria-label={label}
      title={label}
      data-testid={isInStrip ? 'strip-power' : 'power'}
      data-off={isOff}
      onClick={(event) => {
        event.stopPropagation()
        void (isOff ? powerOn(session, id) : powerOff(session, id, 'abrupt'))
      }}
    >
      <Power size={14} aria-hidden />
    </Button>
  )
}
