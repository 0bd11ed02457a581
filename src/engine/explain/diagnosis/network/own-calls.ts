// Why the calls fail that a pod's own programs make, such as curl, psql or kubectl in a script.
// Such a call may be meant to fail, so it alone never makes a running pod `stuck`.

import type { ContainerStateTerminated, Pod, Service } from '../../../api/generated/core-v1'
import { parseAddress } from '../../../api/networking/address-range'
import { serviceSuffix } from '../../../api/networking/service-host'
import type { FailedCall } from '../../../lab/calls/call'
import { wordsOf } from '../../../lab/diagnosis/causes'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { type Micros, seconds } from '../../../sim/time'
import { editDistance } from '../../../std/closest-word'
import { commandLineOf, type PodContainer, podContainers } from '../containers/containers'
import { missingServedPage } from '../containers/missing-files'
import { type DiagnosisContext, timeTolerance } from '../context'
import { remark, stuck } from '../verdict'
import { type ClientFinding, missingSetting } from './client-settings'
import { callVerdict, serviceAt, servingPod } from './failed-calls'
import { forbiddenFinding } from './forbidden-calls'
import { callBlocker, lookupBlocker } from './policy-blocks'
import { readySince } from './ready-since'

/** A container that ends within this time of a failed call may have ended because of it. */
const endingTime = seconds(15)

/** The replicas of a workload fail alike, so a few of those with failed calls are enough. */
const examinedPodsMax = 3

/** Returns a remark about the first running container with a failed call whose cause still holds. */
export function ownCallRemark(
  context: DiagnosisContext,
  pods: readonly Pod[],
): Verdict | undefined {
  for (const container of pods.slice(0, examinedPodsMax).flatMap(podContainers)) {
    const found = container.status?.state?.running && runningCallVerdict(context, container)
    if (found) return found
  }
  return undefined
}

/** Like `ownCallRemark`, for one container that runs. */
export function runningCallVerdict(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  const since = context.timeOf(container.status?.state?.running?.startedAt)
  const calls = context.machinery?.failedCalls(container.pod, container.spec.name)
  const found = firstFailure(context, container, { calls, since, until: context.now })
  if (!found) return undefined
  const { target, reason, source, policy } = found
  const caller = context.workloadOf(container.pod).metadata.name
  if (policy) return remark({ type: 'policyDropped', policy, caller, target }, source)
  return remark({ type: 'callFails', caller, target, reason }, source)
}

/** Undefined unless a run has ended with an error soon after a call whose cause still holds. */
export function endingCallVerdict(
  context: DiagnosisContext,
  container: PodContainer,
  { exitCode, startedAt, finishedAt }: ContainerStateTerminated,
): Verdict | undefined {
  const until = context.timeOf(finishedAt)
  const since = Math.max(context.timeOf(startedAt), until - endingTime)
  const calls = context.machinery?.lastRun(
    container.pod,
    container.spec.name,
    'exited',
  )?.failedCalls
  const found = firstFailure(context, container, { calls, since, until })
  if (!found) return undefined
  const { target, reason, source } = found
  return stuck(
    { type: 'endsAfterCall', container: container.spec.name, exitCode, target, reason },
    source,
  )
}

/** `policy` is undefined unless that NetworkPolicy has dropped the call. */
type Failure = ClientFinding & { readonly target: string; readonly policy?: string }

function firstFailure(
  context: DiagnosisContext,
  container: PodContainer,
  {
    calls = [],
    since,
    until,
  }: { calls: readonly FailedCall[] | undefined; since: Micros; until: Micros },
): Failure | undefined {
  for (const call of calls) {
    // A call that has just begun hasn't failed.
    const failedAt = call.endedAt ?? (until > call.at + timeTolerance && until)
    if (call.isForRequest || failedAt === false || failedAt < since) continue
    const found = failureOf(context, container, call)
    if (found) return found
  }
  return undefined
}

function failureOf(
  context: DiagnosisContext,
  container: PodContainer,
  call: FailedCall,
): Failure | undefined {
  const { host, status, refusal } = call
  const to = (target: string, found: ClientFinding | undefined) => found && { ...found, target }
  if (status && refusal) return to('the API server', forbiddenFinding(context, container, call))
  const service = serviceAt(context, container.pod, host)
  if (status) return to(host, service && pageFinding(context, service, call))
  return (
    droppedFailure(context, container.pod, { call, service }) ??
    to(
      call.isSocket ? 'a local socket' : host || 'an empty host',
      addressFinding(context, container, call),
    )
  )
}

function droppedFailure(
  context: DiagnosisContext,
  pod: Pod,
  { call, service }: { readonly call: FailedCall; readonly service: Service | undefined },
): Failure | undefined {
  const { host, port, error = 'timeout', refusal, at } = call
  if (refusal || (error !== 'timeout' && error !== 'again')) return undefined
  const isName = parseAddress(host) === undefined && host !== 'localhost'
  const blocker =
    (isName ? lookupBlocker(context, pod) : undefined) ??
    (service && port ? callBlocker(context, pod, { service, port }) : undefined)
  if (!blocker || context.writtenAt(blocker.policy) > at) return undefined
  const { target, source } = blocker
  const policy = blocker.policy.metadata.name
  return { target, source, policy, reason: `NetworkPolicy ${policy} has dropped it.` }
}

/** Explains a call's wrong host, port or login. It reuses the wording of `callVerdict`, and adds hints. */
function addressFinding(
  context: DiagnosisContext,
  container: PodContainer,
  call: FailedCall,
): ClientFinding | undefined {
  const { host, error, refusal, isSocket } = call
  const { cause, source } = callVerdict(context, container, call) ?? {}
  const isUnknownName = error === 'name' && !serviceAt(context, container.pod, host)
  // If the host's variable is unset, a client such as psql uses its default host, or takes the next argument for it.
  const isArgument =
    host === '' ||
    commandLineOf(container.spec)
      .split(/[\s;]+/)
      .includes(host)
  const lacksHost = (cause && isSocket) || (isUnknownName && isArgument)
  const unset = lacksHost && missingSetting(context, container, 'host')
  if (unset) return unset
  if (isSocket && cause?.type === 'notListening' && cause.others.length === 0)
    return { reason: 'No server runs in its pod. Give the client a host.', source }
  const similar = isUnknownName && similarHost(context, container.pod, host)
  const hint = similar ? ` Did you mean ${similar}?` : ''
  if (!cause || host === '') return undefined
  if (cause.type !== 'loginRefused') return { reason: wordsOf(cause)[1] + hint, source }
  const setting =
    refusal &&
    (missingSetting(context, container, 'password') ?? missingSetting(context, container, 'user'))
  const reason = wordsOf(cause)[1]
  return setting ? { ...setting, reason: `${reason} ${setting.reason}` } : { reason, source }
}

/** Returns the host of a Service with a nearly equal name, or with that name in another namespace. */
function similarHost({ objects }: DiagnosisContext, pod: Pod, host: string): string | undefined {
  const [name = ''] = host.replace(serviceSuffix, '').split('.')
  const services = objects.list('Service').map(({ metadata }) => metadata)
  const isLocal = ({ namespace }: { readonly namespace?: string }) =>
    namespace === pod.metadata.namespace
  const found =
    services.find((one) => one.name === name) ??
    services.find((one) => isLocal(one) && editDistance(one.name, name) === 1)
  return found && (isLocal(found) ? found.name : `${found.name}.${found.namespace}`)
}

function pageFinding(
  context: DiagnosisContext,
  service: Service,
  { status, path = '/', at }: FailedCall,
): ClientFinding | undefined {
  const pod = servingPod(context, service)
  if (!pod || readySince(context, service) > at) return undefined
  const page = missingServedPage(context, pod, { path, status })
  const server = context.workloadOf(pod).metadata.name
  return (
    page && {
      reason: `It got the status ${status} for ${path}. In ${server}, ${page.reason}.`,
      source: page.source,
    }
  )
}
