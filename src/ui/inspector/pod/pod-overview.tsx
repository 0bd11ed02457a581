import type { Pod } from '#engine/api/generated/core-v1'
import { readVerdict } from '#engine/explain/diagnosis/pods/scheduler-verdict'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import { clockText, countdownText } from '../../base/time'
import { viewsOf } from '../../kinds/cluster/views'
import { containerViews } from '../../kinds/pod/container-view'
import { podMismatch } from '../../kinds/pod/mismatch'
import { pod as podKind } from '../../kinds/pod/pod'
import { podView } from '../../kinds/pod/state'
import { volumeWaitsOf } from '../../kinds/storage/disks'
import { CountdownText } from '../../marks/countdown'
import { Explanation } from '../../marks/explanation'
import { cubeOf, podToneClass } from '../../marks/looks'
import { useMachine } from '../../marks/machine-hooks'
import { Cube } from '../../marks/pod-cube'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { ApiMismatch } from '../api-mismatch'
import { WorkloadBehavior } from '../behavior/workload-behavior'
import { WorkloadCalls } from '../calls/workload-calls'
import { ComparisonTable } from '../comparison-table'
import { DeletionHolds } from '../deletion-holds'
import { DiagnosedCause } from '../diagnosed-cause'
import { DiskList } from '../disk-details'
import { Folded } from '../folded'
import { ManifestQuote } from '../manifest-quote'
import { NextList } from '../next-list'
import { ConditionsAndMetadata, EventsAndOwners } from '../object-overview'
import { Actions, StatusSummary } from '../parts'
import { useNow } from '../use-now'
import { Containers } from './containers'
import { PodFacts } from './pod-facts'
import { Tolerations, Volumes } from './pod-lists'
import { PodUsage } from './pod-usage'
import { NeededChanges } from './scheduling'

interface Props {
  readonly subject: Subject
  readonly pod: Pod
  /** Whether the pod has been deleted, in which case its last known state is shown. */
  readonly isDeleted: boolean
  readonly inspection?: PodInspection
}

/** A pod's Overview tab: its status, next steps, containers and events, with the rest folded. */
export function PodOverview({ subject, pod, isDeleted, inspection }: Props) {
  const session = useSession()
  const views = viewsOf(session)
  const nodeReady = useValue(views.nodeReady)[pod.spec?.nodeName ?? '']
  const machine = useMachine(pod.spec?.nodeName ?? '')
  const volumeWait = useValue(volumeWaitsOf(session))[subject.key]
  const view = podView(pod, { nodeReady, volumeWait })
  // The status has the back-off late, and without its jitter, so the kubelet's own timer comes first.
  const { backOffUntil } = inspection?.containers.find((one) => one.backOffUntil) ?? {}
  const endMs = backOffUntil && (session.lab.get()?.epochMs ?? 0) + backOffUntil / 1000
  const countdown =
    endMs && view.state === 'backing-off'
      ? { startMs: endMs, endMs, label: 'Next try' }
      : view.countdown
  const mismatch = podMismatch({
    pod,
    gone: isDeleted,
    nodeReady,
    machine: machine?.machine,
    inspection,
  })
  return (
    <>
      <StatusSummary
        tone={view.isBlocked ? 'tone-amber' : podToneClass(view.state)}
        subject={subject}
        word={
          <>
            <Cube look={cubeOf(view)} size={15} /> {view.word}
          </>
        }
      >
        {readVerdict(view.sentence).summary}
        {countdown && !isDeleted && (
          <>
            {' '}
            <CountdownText countdown={countdown} />
          </>
        )}
        {!isDeleted && <DiagnosedCause object={pod} after={view.sentence} />}
      </StatusSummary>
      <ApiMismatch mismatch={mismatch} />
      <ManifestQuote object={pod} />
      {!isDeleted && <Actions subject={subject} />}
      {!isDeleted && pod.metadata.deletionTimestamp && (
        <Explanation>
          <DeletionHolds object={pod} />
        </Explanation>
      )}
      {!isDeleted && <PodNext subject={subject} pod={pod} inspection={inspection} />}
      {inspection?.decision && !pod.spec?.nodeName && (
        <Explanation>
          <NeededChanges pod={pod} decision={inspection.decision} />
        </Explanation>
      )}
      {!isDeleted && <PodUsage pod={pod} inspection={inspection} />}
      {!isDeleted && <DiskList pod={subject.key} />}
      <Containers pod={pod} inspection={isDeleted ? undefined : inspection} />
      {!isDeleted && <WorkloadCalls object={pod} />}
      {!isDeleted && <WorkloadBehavior object={pod} />}
      <EventsAndOwners object={pod} />
      <Folded>
        <ComparisonTable rows={podKind.comparison(pod)} />
        <PodFacts pod={pod} />
        <Tolerations pod={pod} />
        <Volumes pod={pod} />
        <ConditionsAndMetadata object={pod} />
      </Folded>
    </>
  )
}

function PodNext({
  subject,
  pod,
  inspection,
}: {
  readonly subject: Subject
  readonly pod: Pod
  readonly inspection?: PodInspection
}) {
  const now = useNow(1)
  const crashed = new Set(
    containerViews(pod).flatMap(({ isInCrashLoop, container }) =>
      isInCrashLoop ? [container.name] : [],
    ),
  )
  const restartSteps = (inspection?.containers ?? []).flatMap(({ name, backOffUntil }) =>
    backOffUntil !== undefined && backOffUntil > now && crashed.has(name)
      ? [
          `The kubelet restarts container ${name} in ${countdownText(backOffUntil - now)}, at ${clockText(backOffUntil, 0)}.`,
        ]
      : [],
  )
  return <NextList subject={subject} object={pod} more={restartSteps} />
}
