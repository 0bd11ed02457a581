import type { Pod } from '#engine/api/generated/core-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import { shortPodName } from '../../../kinds/pod/names'
import { offMachinesOf } from '../../../kinds/pod/off'
import { usePodHue } from '../../../kinds/workloads/hues'
import { useCapability } from '../../../session/capabilities'
import { useInspections } from '../../../session/engine/use-inspection'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useValue } from '../../../session/sources/hooks'
import { hidesExplanations, spoilersStore } from '../../../session/teaching/spoilers'
import { Box, Status } from '../parts'
import { type Listening, listeningIn } from './port-model'

/** A pod or an endpoint at which requests to a Service's port arrive. */
export interface PortEnd {
  readonly key: string
  /** Undefined for an endpoint without a known pod. */
  readonly pod: Pod | undefined
  readonly address: string | undefined
  /** Such as `80` or `53/UDP`. Undefined if the Service's port maps to no port of this pod. */
  readonly port: string | undefined
  /** The name of a `targetPort` that the pod doesn't declare. */
  readonly missingName?: string | undefined
  /** Why the Service doesn't use the pod: `not ready`. Undefined if it does. */
  readonly unused?: string | undefined
}

const SHOWN_MAX = 3
/** More pods are inspected than shown, so that a pod that refuses connections can be among those shown. */
const INSPECTED_MAX = 8

interface Props {
  readonly ends: readonly PortEnd[]
  /** Shown if there are no ends. */
  readonly absence: string
}

/** The pods at the end of a port's path, each with what really listens in it. */
export function PortEnds({ ends: all, absence }: Props) {
  const explains = !spoilersStore.use(hidesExplanations)
  const ends = all.filter(({ pod }) => !pod || !isPodTerminal(pod))
  const pods = ends.flatMap(({ pod }) => pod ?? []).slice(0, INSPECTED_MAX)
  const inspections = useInspections<PodInspection>(
    (useCapability('xray') && explains ? pods : []).map(
      ({ metadata: { namespace = '', name } }) => ({ kind: 'pod', namespace, name }),
    ),
  )
  const rows = ends.map((end) => {
    const inspection = end.pod && inspections?.[pods.indexOf(end.pod)]
    const listening = inspection && listeningIn(end.pod, inspection, end.port)
    const missingName = explains ? end.missingName : undefined
    const isWrong = Boolean(missingName ?? end.unused ?? listening?.type === 'refused')
    return { end: { ...end, missingName }, listening, isWrong }
  })
  const first = rows.find(({ isWrong }) => isWrong)
  const right = rows.find(({ isWrong }) => !isWrong)
  const kept = [...new Set([first, right, ...rows].filter(Boolean))].slice(0, SHOWN_MAX)
  const hasPolicy = useAll(useSession().cluster.networkPolicies).some(({ metadata, spec }) =>
    pods.some(
      (pod) =>
        pod.metadata.namespace === metadata.namespace &&
        spec?.policyTypes?.includes('Ingress') &&
        selectorMatches(spec.podSelector ?? {}, pod.metadata.labels),
    ),
  )
  const notes = [
    rows.length > kept.length && `${rows.length - kept.length} more`,
    hasPolicy && explains && 'A NetworkPolicy may block callers',
  ].filter(Boolean)
  return (
    <div className="cu-stack path-ends">
      {rows
        .filter((row) => kept.includes(row))
        .map(({ end, listening }) => (
          <End key={end.key} end={end} listening={listening} />
        ))}
      {rows.length === 0 && <Box look="absent">{absence}</Box>}
      {notes.length > 0 && <small>{notes.join('. ')}</small>}
    </div>
  )
}

interface EndProps {
  readonly end: PortEnd
  readonly listening: Listening | undefined
}

function End({ end, listening }: EndProps) {
  const { key, pod, address = '', port, unused } = end
  const isOff = useValue(offMachinesOf(useSession())).includes(pod?.spec.nodeName ?? '')
  return (
    <Box
      tone="hue"
      look={isOff ? 'off' : unused ? 'absent' : undefined}
      data-hue={usePodHue(pod)}
      data-testid="port-end"
      data-name={key}
    >
      <p>
        {pod && <b title={pod.metadata.name}>{shortPodName(pod)}</b>}{' '}
        <code>
          <span>{port && address.includes(':') ? `[${address}]` : address}</span>
          {port && <b>:{port}</b>}
        </code>
      </p>
      {isOff ? <small>its machine is down</small> : <EndStatus end={end} listening={listening} />}
    </Box>
  )
}

function EndStatus({ end: { missingName, unused }, listening }: EndProps) {
  if (missingName) return <Status tone="red">declares no port named {missingName}</Status>
  const { type, text } = listening ?? {}
  const guess = `a guess: ${text}`
  if (unused)
    return <small>{[unused, type === 'guessed' ? guess : text].filter(Boolean).join('; ')}</small>
  if (type === 'open') return <Status tone="green">{text}</Status>
  if (type === 'refused') return <Status tone="red">refused: {text}</Status>
  if (type === 'guessed') return <Status tone="amber">{guess}</Status>
  return text && <small>{text}</small>
}
