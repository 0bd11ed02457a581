import { useStageContext } from './stage-context'

/** Draws one labeled lane per zone, behind that zone's workers. */
export function Lanes() {
  const { lanes } = useStageContext().layout
  return lanes.map(({ zone, rect }) => (
    <div
      key={zone}
      className="lane"
      data-testid="lane"
      data-zone={zone}
      style={{
        transform: `translate(${rect.x}px, ${rect.y}px)`,
        width: rect.width,
        height: rect.height,
      }}
    >
      {zone === '' ? 'no zone' : `zone ${zone}`}
    </div>
  ))
}
