// Finds problems of a workload that has all its pods, such as a liveness probe that has begun to fail.

import type { Pod, Service } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { serviceSelects } from '../../../api/networking/service-selector'
import type { KubeObject } from '../../../api/object'
import { isStandIn } from '../../../lab/calls/stand-in-images'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { type PodContainer, podContainers } from '../containers/containers'
import { isAbout, probeFailure } from '../containers/probes'
import { variableSource, variablesIn } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import { fieldSource, remark } from '../verdict'

/** The official image since version 4, whose SASLprep prohibits control characters. */
const strictMongo = /(^|\/)mongo($|@|:(?![23]\b))/
const errored = /^Liveness probe errored/

/** Finds a liveness probe that fails, before the kubelet kills its container, or that can't run. */
export function livenessRemark(
  context: DiagnosisContext,
  pods: readonly Pod[],
): Verdict | undefined {
  const neverRan = (one: PodContainer) =>
    context.latestEvent(
      one.pod,
      (event) => isAbout(one, event) && errored.test(`${event.message}`),
    ) && context.machinery?.hasEverPassed(one.pod, one.spec.name, 'liveness') === false
  const container = pods
    .filter((pod) =>
      context.objects.eventsOf(pod).some(({ message }) => message?.startsWith('Liveness')),
    )
    .flatMap(podContainers)
    .find((one) => context.machinery?.failsLiveness(one.pod, one.spec.name) || neverRan(one))
  if (!container) return undefined
  const { cause, source } = probeFailure(context, container, 'liveness').verdict
  if (cause?.type !== 'probeFails') return undefined
  const workload = context.workloadOf(container.pod).metadata.name
  const threshold = container.spec.livenessProbe?.failureThreshold ?? 3
  return remark({ ...cause, type: 'livenessFails', workload, threshold }, source)
}

/** Finds a MongoDB whose entrypoint goes on although it can't create the root user. */
export function rootPasswordRemark(
  context: DiagnosisContext,
  pod: Pod | undefined,
): Verdict | undefined {
  const container = pod && podContainers(pod).find(({ spec }) => strictMongo.test(spec.image ?? ''))
  const password =
    container &&
    variablesIn(context, container).find(({ key }) => key === 'MONGO_INITDB_ROOT_PASSWORD')
  if (!container || !password?.value.endsWith('\n')) return undefined
  const workload = context.workloadOf(container.pod).metadata.name
  return remark(
    { type: 'rootPasswordNewline', workload },
    variableSource(context, container, password),
  )
}

/** Finds pods whose subdomain, which a StatefulSet takes from its serviceName, is no Service. */
export function podNamesRemark(
  context: DiagnosisContext,
  pod: Pod | undefined,
): Verdict | undefined {
  const { hostname, subdomain: name } = pod?.spec ?? {}
  if (!pod || !hostname || !name) return undefined
  const { namespace } = pod.metadata
  if (!context.isListed('Service', namespace)) return undefined
  const services = context.objects.listIn<Service>('Service', namespace)
  if (services.some(({ metadata }) => metadata.name === name)) return undefined
  const headless = services.find(
    (one) => one.spec.clusterIP === 'None' && serviceSelects(one, pod.metadata),
  )
  const workload = context.workloadOf(pod)
  const [field, source] =
    workload.kind === 'StatefulSet'
      ? ['serviceName', fieldSource(workload, ['spec', 'serviceName'])]
      : ['subdomain', context.podSource(pod, ['spec', 'subdomain'])]
  return remark({ type: 'noPodNames', field, name, meant: headless?.metadata.name }, source)
}

/** Returns the image of a workload whose program is guessed. Undefined if it has none that has run. */
export function standInOf(
  { objects, machinery }: DiagnosisContext,
  workload: KubeObject,
): string | undefined {
  const pods = objects.podsOf(workload)
  const pod = pods.findLast((one) => isReady(one) || one.status?.phase === 'Succeeded')
  return pod?.spec.containers.find(
    (one) => isStandIn(one) && machinery?.lastRun(pod, one.name)?.isGuessed,
  )?.image
}

/** Returns what a workload's latest succeeded pod didn't really run. Undefined if it ran it all. */
export function skippedWorkOf(
  { objects, machinery }: DiagnosisContext,
  workload: KubeObject,
): string | undefined {
  const pod = objects.podsOf(workload).findLast(({ status }) => status?.phase === 'Succeeded')
  if (!pod) return undefined
  return [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]
    .map(({ name }) => machinery?.lastRun(pod, name)?.skippedWork)
    .find(Boolean)
}
