import type { Deployment } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { pathOfReference } from '../../session/objects/object-path'
import { type Session, timeOf } from '../../session/owners/session'
import { connectionTestStore } from '../../session/work/connection-test'
import { openConnectionTest } from '../connection-test'
import { kubectl } from '../kubectl'
import { confirmDataLoss } from '../objects/confirm-data-loss'
import { notifyDone } from '../undo-history'
import {
  kubectlName,
  objectOf,
  shownName,
  type Workload,
  workloadArgs,
  workloadAt,
} from './workload'

export interface AutoscaleSettings {
  readonly min: number
  readonly max: number
  readonly cpuPercent: number
}

/** Runs `kubectl autoscale`. */
export async function autoscale(
  session: Session,
  workload: Workload,
  { min, max, cpuPercent }: AutoscaleSettings,
): Promise<void> {
  const { kind, name, namespace } = workload
  const autoscaler = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name, namespace },
    spec: { scaleTargetRef: { kind, name }, minReplicas: min, maxReplicas: max },
  }
  const question = { title: `Autoscale ${shownName(session, workload)}?`, submitLabel: 'Autoscale' }
  if ((await confirmDataLoss(session, { written: [autoscaler] }, question)) === 'declined') return
  const before = timeOf(session)
  const flags = [`--min=${min}`, `--max=${max}`, `--cpu=${cpuPercent}%`]
  if (!(await kubectl(session, ['autoscale', ...workloadArgs(workload), ...flags]))) return
  const final = { why: 'To undo this, delete the HorizontalPodAutoscaler.', before }
  const text = `${kubectlName(workload)} autoscaled`
  notifyDone(session, { text, subject: workload.subject, final })
}

/** Undefined if no autoscaler targets the workload. */
export function autoscalerOf(
  { cluster }: Session,
  { kind, namespace, name }: Workload,
): HorizontalPodAutoscaler | undefined {
  return cluster.horizontalPodAutoscalers.all().find(({ metadata, spec }) => {
    const target = spec.scaleTargetRef
    return metadata.namespace === namespace && target.kind === kind && target.name === name
  })
}

/** The requests per second that are suggested for an autoscaler, low enough for a fast clock. */
const FIRST_RATE = 5

/** Opens the connection test, with the Service of an autoscaler's pods as the target, if any. */
export function openTrafficTo(session: Session, { metadata, spec }: HorizontalPodAutoscaler): void {
  const { namespace } = metadata
  const workload = workloadAt(pathOfReference({ ...spec.scaleTargetRef, namespace }))
  const target = workload && (objectOf(session, workload) as Deployment | undefined)
  const labels = target?.spec.template?.metadata?.labels ?? {}
  const service = session.cluster.services
    .all()
    .find((one) => serviceSelects(one, { namespace, labels }))
  const port = service?.spec.ports?.[0]?.port ?? 80
  const to = service ? `${service.metadata.name}.${namespace}${port === 80 ? '' : `:${port}`}` : ''
  connectionTestStore(session)
    .getState()
    .change({ perSecond: FIRST_RATE, result: undefined, stops: [] })
  openConnectionTest(session, { from: 'outside', to })
}
