import { Power } from 'lucide-react'
import { machinesToPower, setZonePower } from '../commands/machines/zone-power'
import { Needs } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { useStageContext } from './stage-context'
import { placedAt } from './surface/placement'

/** Draws one labeled lane per zone, behind that zone's workers. */
export function Lanes() {
  const { lanes } = useStageContext().layout
  return lanes.map(({ zone, rect }) => (
    <div
      key={zone}
      className="placed lane"
      data-testid="lane"
      data-zone={zone}
      style={placedAt(rect)}
    >
      {zone === '' ? 'no zone' : `zone ${zone}`}
      {zone !== '' && (
        <Needs capability="faults">
          <ZonePowerButton zone={zone} />
        </Needs>
      )}
    </div>
  ))
}

/** The button that powers a zone off, or on once all of its machines are off. */
function ZonePowerButton({ zone }: { readonly zone: string }) {
  const session = useSession()
  const isOff = useLab(() => machinesToPower(session, zone, 'off').length === 0, [session, zone])
  const target = isOff ? 'on' : 'off'
  const label = `Power ${target} zone ${zone}`
  return (
    <button
      type="button"
      className="round-button power-button nopan"
      aria-label={label}
      title={label}
      data-off={isOff}
      onClick={(event) => {
        event.stopPropagation()
        void setZonePower(session, zone, target)
      }}
    >
      <Power size={14} aria-hidden />
    </button>
  )
}
