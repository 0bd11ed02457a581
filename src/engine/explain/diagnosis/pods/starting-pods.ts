// Why a pod that has a node doesn't get its containers started.

import type { Pod, Secret } from '../../../api/generated/core-v1'
import { isPrivateImage } from '../../../api/images/private-image'
import { loginIn } from '../../../api/images/pull-login'
import { machineId, type Verdict } from '../../../lab/diagnosis/diagnosis'
import { shortImage } from '../../../lab/explanations/pod-names'
import { podSpecReferences } from '../../references/pod-spec-references'
import { brokenReference } from '../broken-references'
import { actionMistake } from '../containers/actions'
import { mayHidePrograms, missingProgram, pullCause } from '../containers/container-errors'
import { type PodContainer, podContainers } from '../containers/containers'
import { crashFor, volumeMistake } from '../containers/volume-mistakes'
import type { DiagnosisContext } from '../context'
import { podNetworkVerdict } from '../machines/pod-network'
import { inherit, machineSource, stuck, waiting } from '../verdict'
import { isNetworkFailure, setUpFailureOf } from './set-up-failures'

/** runc's message for a cgroup that is too small for its own process. */
const initOomKilled = /container init was OOM-killed/

const retrying = (what: string) => waiting({ type: 'retrying', what }, 'backOff')

const pullSecretsOf = ({ objects }: DiagnosisContext, { metadata, spec }: Pod): readonly Secret[] =>
  (spec.imagePullSecrets ?? []).flatMap(
    ({ name }) =>
      (objects.get('Secret', `${metadata.namespace}/${name}`) as Secret | undefined) ?? [],
  )

const hasBegun = ({ status }: PodContainer) =>
  status?.state?.running !== undefined ||
  status?.state?.terminated !== undefined ||
  !!status?.restartCount

/** Finds a missing ConfigMap, Secret, key or claim that a container needs for its next start. */
export function referenceVerdict(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  const containers = podContainers(pod)
  const isDone = ({ status }: PodContainer) =>
    status?.state?.running || status?.state?.terminated?.exitCode === 0
  const failure = context.latestEvent(pod, ({ reason }) => reason === 'FailedMount')
  for (const reference of podSpecReferences(pod.spec, ['spec'])) {
    if (reference.type === 'ServiceAccount') continue
    const [, list, index] = reference.path
    const owner = containers.find(({ path }) => path[1] === list && path[2] === index)
    if (owner ? isDone(owner) : containers.some(hasBegun)) continue
    const message = owner ? owner.status?.state?.waiting?.message : failure?.message
    const broken = brokenReference(context, pod, reference, message)
    if (broken) return stuck(broken.cause, context.podSource(pod, broken.path), message)
  }
  return undefined
}

/** Explains the failures before the first container: those of volumes, devices and the sandbox. */
export function setUpVerdict(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  const failure = setUpFailureOf(context, pod)
  if (!failure) return undefined
  const { message, reason, isMount, isFresh } = failure
  const retry = { ...retrying(isMount ? 'mount its volumes' : 'set up the pod'), message }
  const node = pod.spec.nodeName ?? ''
  if (isNetworkFailure(failure))
    return inherit(podNetworkVerdict(context, node), machineId(node)) ?? retry
  // The sandbox's limit is the sum of the containers' limits, so each of those is too low.
  const [first] = podContainers(pod)
  if (first && initOomKilled.test(message)) return tinyLimitVerdict(context, first, message)
  // `referenceVerdict` has found no object or key to be missing now.
  const isRepaired = /(configmap|secret) "[^"]+" not found|references non-existent/.test(message)
  if (isRepaired || isFresh) return retry
  const [, name] = /for volume "([^"]+)"/.exec(message) ?? []
  const volume = pod.spec.volumes?.findIndex((one) => one.name === name) ?? -1
  const field =
    volume >= 0
      ? ['volumes', volume, ...(pod.spec.volumes?.[volume]?.hostPath ? ['hostPath'] : [])]
      : /runtime for|RuntimeClass/.test(message) && ['runtimeClassName']
  const source = field ? context.podSource(pod, ['spec', ...field]) : undefined
  return stuck({ type: 'cannotStart', message: reason }, source, message)
}

/** Explains a memory limit within which not even the runtime can work. */
function tinyLimitVerdict(
  context: DiagnosisContext,
  { pod, spec, path }: PodContainer,
  message: string,
): Verdict {
  const limit = spec.resources?.limits?.memory ?? pod.spec.resources?.limits?.memory
  const fields = [path, ['spec']].map((parent) => [...parent, 'resources', 'limits', 'memory'])
  const cause = { type: 'limitTooLow', limit: String(limit) } as const
  return stuck(cause, context.podSource(pod, ...fields), message)
}

/** Returns the wait after a failed pull whose cause is gone. */
function imageRetry({ machinery }: DiagnosisContext, { pod, spec }: PodContainer): Verdict {
  const { image = '', imagePullPolicy } = spec
  const isOnNode = machinery?.getsImage(pod.spec.nodeName ?? '', image, false)
  return isOnNode && imagePullPolicy !== 'Always'
    ? waiting({ type: 'imageArrived', image }, 'backOff')
    : retrying(`pull ${image}`)
}

/** Explains a container that the kubelet failed to create. Undefined if it didn't fail. */
export function creationVerdict(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  const { pod, spec, path, status } = container
  const { reason = '', message = '' } = status?.state?.waiting ?? {}
  const at = (...field: string[]) => context.podSource(pod, [...path, ...field])
  const pull = status && pullCause({ ...status, image: spec.image ?? '' })
  if (
    pull?.type === 'image' &&
    pull.problem === 'denied' &&
    context.machinery &&
    isPrivateImage(pull.image)
  ) {
    const login = loginIn(pullSecretsOf(context, pod))
    if (login === 'valid') return { ...imageRetry(context, container), message }
    const problem = login === 'none' ? 'noLogin' : 'wrongLogin'
    return stuck({ ...pull, problem }, at('image'), message)
  }
  if (pull) {
    const node = pod.spec.nodeName ?? ''
    const mayPull = spec.imagePullPolicy !== 'Never'
    const isAlways = spec.imagePullPolicy === 'Always'
    const isOnNode = context.machinery?.getsImage(node, pull.image, false)
    const isCurrent =
      (isOnNode && !isAlways) || context.machinery?.getsImage(node, pull.image, mayPull)
    if (isCurrent) return { ...imageRetry(context, container), message }
    const advice = context.machinery?.localImageAdvice(node, pull.image, spec.imagePullPolicy)
    const { image } = pull
    if (pull.type === 'image' && isOnNode)
      return stuck({ type: 'alwaysPulls', image }, at('imagePullPolicy'), message)
    if (pull.type === 'image' && advice)
      return stuck({ type: 'localImage', image, advice }, at('image'), message)
    if (pull.type === 'image')
      return stuck(pull, at(mayPull ? 'image' : 'imagePullPolicy'), message)
    return stuck(pull, /timeout|refused/.test(message) ? machineSource(node) : at('image'), message)
  }
  if (reason === 'PostStartHookError') return { ...hookVerdict(context, container), message }
  if (!/^(CreateContainer(Config)?|RunContainer)Error$/.test(reason)) return undefined
  if (/" not found$|couldn't find key|failed to sync/.test(message)) {
    return { ...retrying(`create container ${spec.name}`), message }
  }
  return startErrorVerdict(context, container, message)
}

export function hookVerdict(context: DiagnosisContext, container: PodContainer): Verdict {
  const { pod, spec, path } = container
  const { reason, fix, source } = actionMistake(context, container, {}) ?? {}
  const detail = reason ? `, because ${reason}` : ''
  const cause = { type: 'hookFails', container: spec.name, detail, fix } as const
  return stuck(cause, source ?? context.podSource(pod, [...path, 'lifecycle', 'postStart']))
}

/** Explains an error of the kubelet or the runtime while a container is being created or started. */
export function startErrorVerdict(
  context: DiagnosisContext,
  container: PodContainer,
  message: string,
): Verdict {
  if (initOomKilled.test(message)) return tinyLimitVerdict(context, container, message)
  const { pod, spec, path } = container
  const own = volumeMistake(context, container, message)
  if (own) return crashFor(container, own, message)
  const program = missingProgram(message)
  if (program) {
    const source = context.podSource(pod, [...path, 'command'], [...path, 'args'])
    const isImageKnown = context.machinery?.hiddenFiles(pod, spec.name, program) !== undefined
    const mayBeHidden = !isImageKnown && mayHidePrograms(spec)
    const image = shortImage(spec.image ?? '')
    return stuck({ type: 'noProgram', image, program, mayBeHidden }, source, message)
  }
  if (/non-root|runAsNonRoot/.test(message)) {
    const field = message.includes('runAsUser breaks') ? 'runAsUser' : 'runAsNonRoot'
    const fields = [path, ['spec']].map((parent) => [...parent, 'securityContext', field])
    const [, user = ''] = /non-numeric user \((.*?)\)/.exec(message) ?? []
    const cause = { type: 'runsAsRoot', container: spec.name, user } as const
    return stuck(cause, context.podSource(pod, ...fields), message)
  }
  const field = /subPath|error mounting|mountpoint/i.test(message)
    ? 'volumeMounts'
    : /exec: |no command specified/.test(message)
      ? 'command'
      : /memory limit/.test(message) && 'resources'
  const quoted = message.replace(/ \(pod: .*\)$/, '').replace(/^.*(process|init): /, '')
  const source = field ? context.podSource(pod, [...path, field]) : undefined
  return stuck({ type: 'cannotStart', message: quoted }, source, message)
}

/** Returns the normal wait of a pod that has no problem. */
export function startWait(context: DiagnosisContext, pod: Pod): Verdict {
  const machine = pod.spec.nodeName ?? ''
  const images = podContainers(pod).flatMap((one) => (hasBegun(one) ? [] : (one.spec.image ?? '')))
  for (const { image, endsAt } of context.machine(machine)?.pulls ?? []) {
    const own = images.find((one) => [one, `${one}:latest`].some((name) => image.endsWith(name)))
    if (own)
      return waiting({ type: 'pulling', machine, image: own }, 'pull', context.ifAhead(endsAt))
  }
  return waiting({ type: 'starting', pod: pod.metadata.name }, 'start')
}
