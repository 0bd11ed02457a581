// What a workload's manifest alone shows to be wrong, whatever its pods are doing.

import type { StatefulSet } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import { isWithin } from '../../../lab/calls/data-directory'
import { findCalls } from '../../../lab/calls/find-calls'
import { localDatabases, mayServeLocally } from '../../../lab/calls/local-databases'
import { mayCreate } from '../../../lab/calls/operators'
import { variablesOf } from '../../../lab/calls/settings'
import { isStandIn } from '../../../lab/calls/stand-in-images'
import { findServer } from '../../../lab/calls/store-products'
import { callsDatabase, runningWebImageOf } from '../../../lab/calls/web-servers'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { jsonEqual } from '../../../std/json-equal'
import { templateOf } from '../../references/pod-template'
import { podContainers } from '../containers/containers'
import { callerOf, variableSource } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import { brokenCallVerdict } from '../network/calls'
import { unlessApplying } from '../open-apply'
import { dataRemark } from '../storage/mounts'
import { unreadVolumeRemark } from '../storage/unread-volumes'
import { remark } from '../verdict'
import { standInWarnings } from './stand-in-warnings'
import { workloadsOf } from './workload-list'

/**
 * For each workload without warnings, caches the lists of objects that it was checked against. A check takes about a
 * millisecond. Warnings aren't cached, because they depend on other workloads too.
 */
const soundCache = new WeakMap<KubeObject, readonly unknown[]>()

export function manifestWarnings(
  context: DiagnosisContext,
  workload: KubeObject,
): readonly Verdict[] {
  const lists = ['Service', 'ConfigMap', 'Secret'].map((kind) => context.objects.list(kind))
  if (soundCache.get(workload)?.every((list, index) => list === lists[index])) return []
  const pod = nextPodOf(workload)
  const found = pod
    ? [
        ...localWarnings(context, pod),
        missingHostWarning(context, pod),
        unsetHostWarning(context, pod),
        ...optionalHostWarnings(context, pod),
        ...standInWarnings(context, pod),
        dataRemark(context, pod) ?? unreadVolumeRemark(context, pod),
      ]
    : []
  const warnings = found.filter((one) => one !== undefined)
  if (warnings.length === 0) soundCache.set(workload, lists)
  return warnings.filter((one) => !isRightElsewhere(context, one) && !mayBeMended(context, one))
}

/** Returns the pod that a workload would create now. Undefined if it has no template. */
function nextPodOf(workload: KubeObject): Pod | undefined {
  if (workload.kind === 'Pod') return workload as Pod
  const { metadata, spec } = templateOf(workload) ?? {}
  if (!spec) return undefined
  const { apiVersion = '', kind = '' } = workload
  const { name, namespace, uid = '' } = workload.metadata
  const claims = ((workload as StatefulSet).spec.volumeClaimTemplates ?? []).map((claim) => ({
    name: claim.metadata?.name ?? '',
    persistentVolumeClaim: { claimName: '' },
  }))
  const ownerReferences = [{ apiVersion, kind, name, uid, controller: true }]
  return {
    metadata: { ...metadata, name, namespace, ownerReferences },
    spec: { ...spec, volumes: [...claims, ...(spec.volumes ?? [])] },
    status: {},
  } as Pod
}

function localWarnings(context: DiagnosisContext, pod: Pod): readonly Verdict[] {
  const container = podContainers(pod).find(({ spec }) => spec === pod.spec.containers[0])
  if (!container || !context.machinery?.makesCalls) return []
  if (!isStandIn(container.spec) && !callsDatabase(container.spec)) return []
  const caller = callerOf(context.objects, container)
  const found = localDatabases(caller)
  if (!found[0] || mayServeLocally(caller, context.objects.list('Service'))) return []
  return found.map(({ host, setting, hostSetting = setting }) =>
    remark(
      { type: 'localDatabase', workload: pod.metadata.name, setting: hostSetting.key, host },
      variableSource(context, container, hostSetting),
    ),
  )
}

/** Warns of a known web app whose database Service is missing. Unlike a stand-in, it fails only on a request. */
function missingHostWarning(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  const container = podContainers(pod).find(({ spec }) => callsDatabase(spec))
  const { cause, source } = (container && brokenCallVerdict(context, container)) ?? {}
  if (cause?.type !== 'missingObject') return undefined
  return remark({ type: 'missingHost', workload: pod.metadata.name, host: cause.name }, source)
}

/** Warns of a web app such as WordPress without database variables. It starts, but shows only a setup form. */
function unsetHostWarning(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  const container = podContainers(pod).find(({ spec, isInit }) => !isInit && callsDatabase(spec))
  const app = container && runningWebImageOf(container.spec)
  if (!container || !app?.needs) return undefined
  const { env = [], envFrom = [], volumeMounts = [] } = container.spec
  const { prefix } = app.needs
  const mayBeConfigured =
    envFrom.length > 0 ||
    env.some(({ name }) => name.startsWith(`${prefix.split('_')[0]}_`)) ||
    volumeMounts.some(({ mountPath }) => isWithin(app.web.config, mountPath.replace(/\/$/, '')))
  if (mayBeConfigured) return undefined
  const source = context.podSource(pod, [...container.path, 'image'])
  return remark(
    { type: 'unsetDatabase', workload: pod.metadata.name, variable: `${prefix}_HOST` },
    source,
  )
}

/** Finds hosts in a stand-in's variables that match no Service, if the calls to them are optional. */
function optionalHostWarnings(context: DiagnosisContext, pod: Pod): readonly Verdict[] {
  const { objects, machinery } = context
  if (!machinery?.makesCalls) return []
  const standIns = podContainers(pod).filter(({ spec, isInit }) => !isInit && isStandIn(spec))
  return standIns.flatMap((container) =>
    findCalls(callerOf(objects, container), objects.list('Service')).flatMap((call) => {
      const { host, target, source } = call
      const isMissing = call.isOptional && target.type === 'missing' && target.name === host
      if (!isMissing || source.type !== 'variable') return []
      if (context.customObjects().some((one) => mayCreate(one, target))) return []
      return remark(
        { type: 'missingHost', workload: pod.metadata.name, host, variable: source.name },
        variableSource(context, container, source),
      )
    }),
  )
}

const mayBeMended = (context: DiagnosisContext, warning: Verdict) =>
  unlessApplying(context, { ...warning, state: 'stuck' }).state === 'waiting'

/** Whether a `localhost` in a ConfigMap or Secret may be right for another client, whose pod may have a database. */
function isRightElsewhere(context: DiagnosisContext, { cause, source }: Verdict): boolean {
  if (cause?.type !== 'localDatabase' || source?.type !== 'object') return false
  const { kind, namespace, name } = source.object
  if (kind !== 'ConfigMap' && kind !== 'Secret') return false
  const key = { kind, name, key: source.field[1] }
  return context
    .once(workloadsOf)
    .filter(({ metadata }) => metadata.namespace === namespace)
    .flatMap((workload) => nextPodOf(workload) ?? [])
    .flatMap(podContainers)
    .map((container) => callerOf(context.objects, container))
    .some(
      (caller) =>
        mayServeLocally(caller, context.objects.list('Service')) &&
        !findServer([caller.container]) &&
        [...variablesOf(caller).values()].some(({ from }) => jsonEqual(from, key)),
    )
}
