import { useLab, useValue } from '../../session/sources/hooks'
import { roundedPath } from '../layout/polyline'
import { useCells, useStageContext } from '../stage-context'
import { WireHit } from '../surface/wire'
import { forwardPath } from './forward-path'

/** Draws each `kubectl port-forward` as a wire from the user's computer to its one pod. */
export default function ForwardWires() {
  const { layout, model, views } = useStageContext()
  const [cells, disks] = [useCells(), useValue(views.disks)]
  const forwards = useLab((state) => state?.portForwards, []) ?? []
  const you = layout.machines.get(model.clients[0] ?? '')
  return (
    <svg className="wires" width={layout.width} height={layout.height} aria-hidden>
      {forwards.map(({ pod: key, podUid, localPort, podPort }) => {
        const { pod, location = '' } = cells.podIndex.pod(key) ?? {}
        const [rect, machine] = [cells.of(key)?.rect, layout.machines.get(location)]
        if (!you || !rect || !machine || pod?.metadata.uid !== podUid) return null
        const hasDisks = disks.some(({ node }) => node === location)
        const { points, labelAt } = forwardPath(layout, you, { rect, machine, hasDisks })
        const path = roundedPath(points)
        const title = `port-forward from localhost:${localPort} to port ${podPort} of ${pod.metadata.name}`
        return (
          <g key={localPort} className="forward-wire" data-testid="forward-wire" data-pod={key}>
            <path d={path} className="flow-line" strokeWidth={2} />
            {labelAt && (
              <text {...labelAt} className="flow-rate">
                port-forward
              </text>
            )}
            <WireHit path={path} subject={{ kind: 'pod', key }} title={title} />
          </g>
        )
      })}
    </svg>
  )
}
