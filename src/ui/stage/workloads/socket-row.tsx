import './workloads.css'
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf } from '#engine/api/object'
import { groupBy } from '#engine/std/group-by'
import { firstFitting } from '../../base/text-width'
import { viewsOf } from '../../kinds/cluster/views'
import { podView } from '../../kinds/pod/state'
import type { PodSlot, Replicas } from '../../kinds/workloads/sockets'
import { SOCKETS_MAX, socketsOf } from '../../kinds/workloads/sockets'
import { cubeOf } from '../../marks/looks'
import type { CubeLook } from '../../marks/pod-cube'
import { Cube } from '../../marks/pod-cube'
import { useSession } from '../../session/owners/contexts'
import { perSession } from '../../session/owners/stores'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { revisionMarks, templateOf } from '../pods/pod-revisions'

/** The least width of a socket, the place for one wanted pod on a workload's card, in pixels. */
export const SOCKET_PITCH_MIN = 13
/** The room for the line before the extra pods. It must match workloads.css. */
const DIVIDER_WIDTH = 5
const WORDS = { full: 'ready', starting: 'starting', unready: 'not ready', empty: 'missing' }

/** Pods by the UID of their controller, and also by that of their ReplicaSet's Deployment. */
const podsByOwner = perSession(({ cluster: { pods, replicaSets } }) =>
  deriveAsIs([pods, replicaSets], () => {
    const owners = new Map(
      replicaSets.all().map((set) => [set.metadata.uid, controllerOf(set)?.uid]),
    )
    const ownerOf = (pod: Pod) => controllerOf(pod)?.uid
    return new Map([
      ...groupBy(pods.all(), (pod) => owners.get(ownerOf(pod))),
      ...groupBy(pods.all(), ownerOf),
    ])
  }),
)

interface Props {
  readonly replicas: Replicas
  /** The room for the cubes, which shrink or wrap to fit, in pixels. */
  readonly width: number
  readonly height: number
}

/** A cube icon for each pod that a workload wants, and then for its extra pods. Without room, text such as `2 of 3`. */
export function SocketRow(props: Props) {
  const { replicas, width, height } = props
  const { ready, wanted } = replicas
  const lines = height >= 2 * SOCKET_PITCH_MIN ? 2 : 1
  if (wanted <= SOCKETS_MAX && Math.ceil(wanted / lines) * SOCKET_PITCH_MIN <= width)
    return <Sockets {...props} />
  const forms = [`${ready} of ${wanted} ready`, `${ready} of ${wanted}`, `${ready}/${wanted}`]
  return (
    <span className="text-muted" data-testid="socket-bar">
      {firstFitting(forms, width)}
    </span>
  )
}

function Sockets({ replicas: { kind, uid, wanted, firstOrdinal }, width, height }: Props) {
  const session = useSession()
  const sockets = useDerived(() => {
    const [pods, marks] = [podsByOwner(session), revisionMarks(session)]
    const { nodeReady } = viewsOf(session)
    const lookOf = ({ pod: key = '', isOld }: PodSlot): CubeLook => {
      const pod = session.cluster.pods.get(key)
      if (!pod) return 'missing'
      return cubeOf(
        podView(pod, { nodeReady: nodeReady.get()[pod.spec.nodeName ?? ''] ?? 'True' }),
        isOld,
      )
    }
    const isOld = (pod: Pod) => marks.get().get(templateOf(pod))?.latest === false
    return derive([pods, marks, nodeReady], () =>
      socketsOf({ kind, wanted, firstOrdinal }, pods.get().get(uid) ?? [], isOld)
        .slice(0, 2 * SOCKETS_MAX)
        .map((socket) => ({ ...socket, look: lookOf(socket) })),
    )
  }, [session, kind, uid, wanted, firstOrdinal])
  const room = width - (sockets.length > wanted ? DIVIDER_WIDTH : 0)
  const sizeIn = (lines: number) =>
    Math.min(height / lines, room / Math.ceil(sockets.length / lines))
  const size = Math.floor(Math.max(sizeIn(1), sizeIn(2)))
  const counts = [...groupBy(sockets, ({ state }) => WORDS[state])]
  const label = counts.map(([word, { length }]) => `${length} ${word}`).join(', ')
  return (
    <span className="sockets" style={{ maxWidth: width }} role="img" aria-label={label || 'none'}>
      {sockets.map(({ state, pod, look }, index) => (
        <Cube
          // biome-ignore lint/suspicious/noArrayIndexKey: a socket is its position
          key={index}
          look={look}
          size={size}
          data-state={state}
          data-testid={index < wanted ? 'socket' : 'extra-pod'}
          data-first-extra={index === wanted || undefined}
          data-pod={pod}
        />
      ))}
    </span>
  )
}
