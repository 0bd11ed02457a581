import { splitKey } from '#engine/api/object'
import { inflate } from '../../base/rect'
import { componentSubject } from '../../kinds/machine/component-catalog'
import { useApiTargets } from '../../marks/machine-hooks'
import { useLab } from '../../session/sources/hooks'
import { usePointedAt } from '../../session/view/pointed-at'
import { roundedPath } from '../layout/polyline'
import { estimateWidth } from '../layout/sizes'
import { useCells, useStageContext } from '../stage-context'
import { subjectId } from '../surface/surface-geometry'
import { WireHit } from '../surface/wire'
import { forwardPath, nearestMaster } from './forward-path'

interface PodConnection {
  readonly command: string
  readonly pod: string
  /** The UID of a port-forward's pod. Undefined for exec, attach and logs, which end with their pod. */
  readonly podUid?: string
  readonly title: string
}

function useConnections(): readonly PodConnection[] {
  const forwards = useLab((state) => state?.portForwards, []) ?? []
  const streams = Object.values(usePointedAt((state) => state.streams)).flat()
  const all = [
    ...forwards.map(({ pod, podUid, localPort, podPort }) => ({
      command: 'port-forward',
      pod,
      podUid,
      title: `port-forward from localhost:${localPort} to port ${podPort} of ${splitKey(pod).name}, and to no other pod`,
    })),
    ...streams.map(({ command, pod }) => ({
      command,
      pod,
      title: `kubectl ${command} ${splitKey(pod).name}`,
    })),
  ]
  return [...new Map(all.map((one) => [one.title + one.pod, one])).values()]
}

/** Draws each open port-forward, exec, attach and followed log as a wire from the user's computer to its pod. */
export default function ForwardWires() {
  const { layout, model } = useStageContext()
  const [cells, connections] = [useCells(), useConnections()]
  const serving = useApiTargets()?.flatMap(({ isHealthy, machine }) => (isHealthy ? machine : []))
  const master = nearestMaster(
    layout,
    serving?.[0] ? serving : (model.workerMasters ?? model.masters),
  )
  const commands = new Set(connections.map(({ command }) => command))
  const [start, corner] = layout.clientWire
  return (
    <svg className="placed wires" width={layout.width} height={layout.height} aria-hidden>
      {connections.map(({ command, pod: key, podUid, title }) => {
        const { pod, location = '' } = cells.podIndex.pod(key) ?? {}
        const rect = cells.of(key)?.rect
        if (!rect || !layout.machines.has(location) || (podUid && pod?.metadata.uid !== podUid))
          return null
        const path = roundedPath(forwardPath(layout, { master, node: location, pod: rect }))
        const stops = [
          componentSubject(master ?? '', 'kube-apiserver'),
          componentSubject(location, 'kubelet'),
        ]
        const selector = stops
          .map((stop) => `.stage [data-subject="${CSS.escape(subjectId(stop))}"]`)
          .join()
        return (
          <g
            key={title + key}
            className="forward-wire"
            data-testid="forward-wire"
            data-pod={key}
            data-command={command}
          >
            <path d={path} className="flow-line" strokeWidth={2} />
            <rect {...inflate(rect, 1)} rx={9} className="flow-line" strokeWidth={2} />
            <style>{`${selector} { box-shadow: inset 0 0 0 1.5px var(--accent) }`}</style>
            <WireHit
              path={path}
              subject={{ kind: 'pod', key }}
              title={`${title}. It passes an API server and the kubelet of ${location}.`}
            />
          </g>
        )
      })}
      {start &&
        corner &&
        commands.size === 1 &&
        corner.x - start.x >= estimateWidth([...commands][0]!) && (
          <text
            x={(start.x + corner.x) / 2}
            y={start.y}
            className="wire-label forward-wire flow-rate"
          >
            {[...commands]}
          </text>
        )}
    </svg>
  )
}
