// The diagnosis: what works in a cluster at one instant, what doesn't, and why.

import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import type { CronJob, Job } from '../../api/generated/batch-v1'
import type { PersistentVolumeClaim, Pod, Service } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import {
  type Diagnosis,
  type Entry,
  type EntryType,
  machineId,
  objectId,
  type Verdict,
} from '../../lab/diagnosis/diagnosis'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { jsonEqual } from '../../std/json-equal'
import { DiagnosisContext } from './context'
import type { Facts } from './facts'
import { controlPlaneOf } from './machines/control-plane'
import { machineVerdict } from './machines/machines'
import { withoutUnsafeDeadline } from './machines/slow-machines'
import { dnsService } from './network/dns-service'
import { addressVerdict } from './network/external-addresses'
import { portForwardVerdict } from './network/port-forwards'
import { controllerRemark, routeVerdict } from './network/routes'
import { dnsVerdict, serviceVerdict } from './network/services'
import { withOddSource } from './odd-source'
import { unlessApplying } from './open-apply'
import { claimVerdict } from './storage/claims'
import { nameOf } from './verdict'
import { autoscalerVerdict } from './workloads/autoscalers'
import { unlessHeld } from './workloads/deletions'
import { cronJobVerdict, jobVerdict } from './workloads/jobs'
import { manifestWarnings } from './workloads/manifest-warnings'
import { skippedWorkOf, standInOf } from './workloads/remarks'
import { unlessStalled } from './workloads/stalls'
import { workloadsOf } from './workloads/workload-list'
import { barePodVerdict, workloadVerdict } from './workloads/workloads'

/** The kinds that have entries beside the workloads, in the order of the diagnosis. */
const entryTypes: { readonly [kind: string]: EntryType } = {
  Service: 'service',
  Ingress: 'route',
  HTTPRoute: 'route',
  GRPCRoute: 'route',
  PersistentVolumeClaim: 'claim',
  HorizontalPodAutoscaler: 'autoscaler',
}

function judge(context: DiagnosisContext, object: KubeObject): Verdict {
  switch (object.kind) {
    case 'Pod':
      return barePodVerdict(context, object as Pod)
    case 'Job':
      return jobVerdict(context, object as Job)
    case 'CronJob':
      return cronJobVerdict(context, object as CronJob)
    case 'Service':
      return object === dnsService(context)
        ? dnsVerdict(context, object)
        : serviceVerdict(context, object as Service)
    case 'PersistentVolumeClaim':
      return claimVerdict(context, object as PersistentVolumeClaim)
    case 'HorizontalPodAutoscaler':
      return autoscalerVerdict(context, object as HorizontalPodAutoscaler)
    default:
      return (entryTypes[object.kind ?? ''] ? routeVerdict : workloadVerdict)(context, object)
  }
}

const judgeWithOddSource = (context: DiagnosisContext, object: KubeObject): Verdict =>
  withOddSource(context, judge(context, object))

/**
 * Diagnoses a cluster. It is a pure function of the facts, and its time grows with the number of pods. With `onlyId`,
 * the result has at most the entry with that id, and only what that entry depends on is examined.
 */
export function diagnose(facts: Facts, onlyId?: string): Diagnosis {
  const context = new DiagnosisContext(facts, (shared, object) =>
    unlessStalled(shared, object, judgeWithOddSource(shared, object)),
  )
  const { objects, machinery } = context
  const machines = new Set([
    ...(machinery?.state.machines ?? []).flatMap(({ id, role }) => (role === 'client' ? [] : id)),
    ...objects.list('Node').map(({ metadata }) => metadata.name),
  ])
  const entries: Entry[] = []
  const add = (id: string, rest: () => Omit<Entry, 'id'>) => {
    if (id === (onlyId ?? id)) entries.push({ id, ...withoutUnsafeDeadline(context, rest()) })
  }
  add('control-plane', () => ({ type: 'control-plane', ...controlPlaneOf(context).verdict }))
  add('dns', () => {
    const dns = dnsService(context)
    return { type: 'dns', ...(dns ? context.verdictOf(dns) : dnsVerdict(context, undefined)) }
  })
  for (const id of machines) {
    add(machineId(id), () => ({ type: 'machine', ...machineVerdict(context, id) }))
  }
  if (onlyId && entries.length > 0) return { entries }
  for (const object of usersObjects(context)) {
    add(objectId(nameOf(object)), () => describeObject(context, object))
  }
  const forward = portForwardVerdict(facts)
  if (forward) add('port-forward', () => ({ type: 'port-forward', ...forward }))
  return { entries }
}

function usersObjects(context: DiagnosisContext): readonly KubeObject[] {
  const others = Object.keys(entryTypes).flatMap((kind) => context.objects.list(kind))
  return [...context.once(workloadsOf), ...others]
    .filter(({ metadata }) => !isSystemNamespace(metadata.namespace))
    .filter(({ metadata }) => metadata.namespace !== 'default' || metadata.name !== 'kubernetes')
}

function describeObject(context: DiagnosisContext, object: KubeObject): Omit<Entry, 'id'> {
  const name = nameOf(object)
  const { counts, ...judged } = context.verdictOf(object) as Verdict & Pick<Entry, 'counts'>
  const verdict = unlessHeld(context, object, judged)
  const type = entryTypes[name.kind] ?? 'workload'
  const standIn = type === 'workload' && standInOf(context, object)
  const skippedWork = type === 'workload' && skippedWorkOf(context, object)
  const own = type === 'workload' && {
    counts,
    ...(standIn && { standIn }),
    ...(skippedWork && { skippedWork }),
  }
  const found =
    type === 'workload'
      ? // Drop a warning about the field that the verdict already blames.
        manifestWarnings(context, object).filter(({ source }) => !jsonEqual(source, verdict.source))
      : hiddenAddressRemarks(context, object, verdict)
  const [first, ...warnings] = verdict.cause ? [unlessApplying(context, verdict), ...found] : found
  return { type, object: name, ...(first ?? verdict), ...(warnings[0] && { warnings }), ...own }
}

/** Returns the remark that a route or a Service has no address, if its verdict is another remark. */
function hiddenAddressRemarks(
  context: DiagnosisContext,
  object: KubeObject,
  { state, cause }: Verdict,
): readonly Verdict[] {
  if (state !== 'ok' || !cause) return []
  const found =
    object.kind === 'Service'
      ? addressVerdict(context, object as Service)
      : entryTypes[object.kind ?? ''] === 'route' && controllerRemark(context, object)
  return found && found.state === 'ok' && found.cause?.type !== cause.type ? [found] : []
}
