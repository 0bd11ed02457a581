import { Check, CornerDownRight, CornerRightUp, EqualNot } from 'lucide-react'
import type { Pod } from '#engine/api/generated/core-v1'
import { actorTitle } from '#engine/explain/stories/actors'
import { Unbroken } from '../../../base/controls/unbroken'
import { capitalize } from '../../../base/words'
import type { ComparedState } from '../../../kinds/cluster/reconcilers'
import { viewsOf } from '../../../kinds/cluster/views'
import { podView } from '../../../kinds/pod/state'
import { usePodHue } from '../../../kinds/workloads/hues'
import { cubeOf } from '../../../marks/looks'
import { Cube } from '../../../marks/pod-cube'
import { useSession } from '../../../session/owners/contexts'
import { useValue } from '../../../session/sources/hooks'
import { Box, Status } from '../parts'
import type { Loop } from './loops'

const POD_ICONS_MAX = 6

/** Draws one controller as a loop: its wanted and observed state, an arrow to its latest action, and an arrow back. */
export function LoopDiagram({ loop }: { readonly loop: Loop }) {
  const { actor, name, stopped, compared, latest, task } = loop
  const { sides = ['Wanted', stopped ? 'Exists' : 'Seen'] } = loop
  const title = actorTitle(actor).replace('HorizontalPod', '')
  return (
    <section
      className="loop"
      aria-label={name ? `${title} for ${name}` : title}
      data-testid="loop"
      data-actor={actor}
    >
      <h3>
        <b>{title}</b> <small title={name}>{compared ? name : `on ${latest?.machine}`}</small>
      </h3>
      {compared ? (
        <Comparison compared={compared} sides={sides} />
      ) : (
        <Box className="loop-comparison">{capitalize(latest?.saw ?? `watches ${name}`)}</Box>
      )}
      <CornerDownRight aria-hidden />
      {stopped ? (
        <Box className="loop-action cu-clipped" look="off">
          <Status tone="red">{capitalize(stopped)}</Status>
        </Box>
      ) : latest ? (
        <Box
          key={latest.time}
          className="loop-action cu-new cu-clipped"
          tone={latest.isRefused ? 'red' : 'accent'}
          title={[latest.saw, latest.did].filter(Boolean).join(', so it ') + (latest.effect ?? '')}
        >
          <p data-testid="loop-action">
            <b>
              <Unbroken text={capitalize(latest.did)} />
            </b>{' '}
            <small>({latest.ago})</small>
          </p>
          {compared && latest.saw && <small>It {latest.saw}</small>}
        </Box>
      ) : (
        <Box className="loop-action cu-clipped" look={task ? undefined : 'absent'}>
          {task ?? 'No recent action'}
        </Box>
      )}
      <CornerRightUp aria-hidden />
    </section>
  )
}

function Comparison({
  compared,
  sides,
}: {
  readonly compared: ComparedState
  readonly sides: readonly string[]
}) {
  const { wanted, seen, isClosed } = compared
  const tone = isClosed === undefined ? undefined : isClosed ? 'green' : 'amber'
  const Sign = isClosed ? Check : EqualNot
  return (
    <div className="loop-comparison">
      <Box>
        <span className="cu-label">{sides[0]}</span>
        <b data-testid="wanted">{wanted[0]}</b>
        <small title={wanted[1]}>{wanted[1]}</small>
      </Box>
      <span data-tone={tone}>
        {tone && <Sign role="img" aria-label={isClosed ? 'matches' : 'differs from'} />}
      </span>
      <Box tone={tone}>
        <span className="cu-label">{sides[1]}</span>
        <b data-testid="seen">{seen[0]}</b>
        <small title={seen[1]}>{seen[1] ?? <Pods {...compared} />}</small>
      </Box>
    </div>
  )
}

function PodIcon({ pod }: { readonly pod: Pod }) {
  const nodeReady = useValue(viewsOf(useSession()).nodeReady)
  const view = podView(pod, { nodeReady: nodeReady[pod.spec.nodeName ?? ''] })
  return (
    <i data-hue={usePodHue(pod)} title={`${pod.metadata.name}: ${view.word}`}>
      <Cube look={cubeOf(view)} size={16} />
    </i>
  )
}

function Pods({ pods = [], missingPods = 0 }: ComparedState) {
  if (pods.length + missingPods > POD_ICONS_MAX) return missingPods > 0 && `${missingPods} missing`
  return (
    <span className="loop-pods">
      {pods.map((pod) => (
        <PodIcon key={pod.metadata.uid} pod={pod} />
      ))}
      {[...Array(missingPods).keys()].map((place) => (
        <i key={place} title="Missing">
          <Cube look="missing" size={16} />
        </i>
      ))}
    </span>
  )
}
