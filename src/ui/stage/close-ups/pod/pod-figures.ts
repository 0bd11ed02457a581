// Builds a small diagram for each pod field that can be highlighted, such as `livenessProbe`, of what it does now.
import type { LifecycleHandler, Pod, Volume } from '#engine/api/generated/core-v1'
import { controllerOf } from '#engine/api/object'
import { containerShouldRestart } from '#engine/api/workloads/container-restart'
import type { PicturePart, PodPart } from '#engine/lab/lessons/mark'
import { formatCount } from '../../../base/words'
import type { FieldFigure, FigureMeter, FigureStep } from '../../../kinds/field-figure'
import { containerUse, usageText } from '../../../kinds/load/usage'
import { type ContainerModel, latestResults, type PodModel } from './pod-model'

const RESULTS_MAX = 10
const NOT_SET = 'not set'

/** `image` has a picture of its own, which is about all pods of a workload. */
export type FigurePart = Exclude<PodPart, 'image'>

interface Request {
  readonly mark: PicturePart<FigurePart>
  /** Whether the page hides causes. */
  readonly isHidden: boolean
}

interface Subject extends Request {
  readonly pod: Pod
  readonly model: PodModel
  readonly marked: ContainerModel
}

/** Returns the container of the highlighted field. For a pod's field, prefers a failing one, then an init one. */
export function markedContainer({ containers }: PodModel, mark: PicturePart): ContainerModel {
  return (
    containers.find(({ container }) => container.name === mark.container) ??
    containers.find(({ tone }) => tone === 'red') ??
    containers.find(({ role, startedAt }) => role === 'init' && startedAt) ??
    containers.find(({ role }) => role === 'main')!
  )
}

const FIGURES: { readonly [part in FigurePart]: (subject: Subject) => FieldFigure } = {
  command: commandFigure,
  startupProbe: (subject) => probeFigure('startup', subject),
  livenessProbe: (subject) => probeFigure('liveness', subject),
  readinessProbe: (subject) => probeFigure('readiness', subject),
  lifecycle: lifecycleFigure,
  restartPolicy: restartFigure,
  initContainers: initFigure,
  limits: limitsFigure,
  volume: volumeFigure,
}

export function podFigure(pod: Pod, model: PodModel, request: Request): FieldFigure {
  const figureOf = FIGURES[request.mark.part]
  return figureOf({ ...request, pod, model, marked: markedContainer(model, request.mark) })
}

/** How the container's latest run ended. Undefined while it runs, and before its first run. */
function latestEnd({ startedAt, exitCode, word, message, lastEnd }: ContainerModel) {
  if (startedAt) return undefined
  return exitCode === undefined ? lastEnd : { reason: word, message }
}

const quote = (text: string) => (text.includes('"') ? `'${text}'` : `"${text}"`)

/** Joins arguments, and quotes those that a shell would split. */
const commandLine = (words: readonly string[]) =>
  words.map((word) => (/\s|^$/.test(word) ? quote(word.trim()) : word)).join(' ')

function commandFigure({ marked }: Subject): FieldFigure {
  const { container, actual } = marked
  const end = latestEnd(marked)
  const startError = end?.reason === 'StartError' ? end.message : undefined
  const { command, args } = container
  const { entrypoint, cmd } = actual?.image ?? {}
  const instruction = (name: string, words?: readonly string[], note?: string): FigureStep => ({
    label: `The image's ${name}`,
    text: words ? commandLine(words) || 'none' : 'unknown',
    note: note ?? (words?.length ? 'used' : undefined),
    isAbsent: note !== undefined,
  })
  const program = command ?? entrypoint ?? ['ENTRYPOINT']
  const rest = args ?? (command ? [] : (cmd ?? ['CMD']))
  return {
    field: command && args ? 'command, args' : args ? 'args' : 'command',
    value: commandLine([...(command ?? []), ...(args ?? [])]) || NOT_SET,
    steps: [
      instruction('ENTRYPOINT', entrypoint, command && 'replaced by command'),
      instruction('CMD', cmd, args ? 'replaced by args' : command && 'ignored'),
      {
        label: 'Main process',
        text: commandLine([...program, ...rest]),
        tone: startError ? 'red' : 'blue',
        note: startError && "can't be started",
        follows: true,
      },
    ],
    sentence:
      startError?.replace(/^.*: (?=exec: )/, '') ?? 'The container ends when this process exits.',
  }
}

function handlerText({ exec, httpGet, tcpSocket, sleep }: LifecycleHandler): string {
  if (exec) return `exec ${commandLine(exec.command ?? [])}`
  if (httpGet) return `httpGet ${httpGet.path ?? '/'} on port ${httpGet.port}`
  return tcpSocket ? `tcpSocket on port ${tcpSocket.port}` : `sleep ${sleep?.seconds} s`
}

const PROBE_RULES = {
  startup: 'Until it passes once, the container is not ready and its other probes wait.',
  liveness: 'Only failures in a row count toward failureThreshold.',
  readiness: 'It never restarts the container.',
}

function probeFigure(type: keyof typeof PROBE_RULES, subject: Subject): FieldFigure {
  const { pod, marked, isHidden } = subject
  const field = `${type}Probe` as const
  const probe = marked.container[field]
  if (!probe) return { field, value: NOT_SET }
  const { periodSeconds = 10, initialDelaySeconds: delay, failureThreshold = 3 } = probe
  const actual = marked.probes.find((one) => one.type === type)
  const results = actual ? latestResults(actual, RESULTS_MAX) : []
  const failures = actual?.passing === false ? actual.streak : 0
  const isFailing = results.at(-1)?.isSuccess === false
  const restarts = containerShouldRestart(pod.spec, marked.container, 137)
  const killing = restarts ? 'is killed and restarted' : 'is killed, and not restarted'
  const grace = probe.terminationGracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 30
  const isReached = failures >= failureThreshold
  const checks: FigureStep = {
    label: 'The kubelet checks',
    text: `every ${periodSeconds} s`,
    note: delay ? `after the first ${delay} s` : undefined,
  }
  const latest: FigureStep = {
    label: failures > 0 ? `${formatCount(failures, 'failure')} in a row` : 'Latest results',
    results,
    text: results.length === 0 ? 'none yet' : undefined,
    note: isFailing && !isHidden ? actual?.history?.lastFailure : undefined,
    tone: results.length === 0 ? undefined : isFailing ? 'red' : 'green',
    follows: true,
  }
  const outcome: FigureStep = {
    label: `At failureThreshold ${failureThreshold}`,
    text:
      type === 'readiness' ? 'the pod is taken out of its Services' : `the container ${killing}`,
    note: isReached && type !== 'readiness' ? `It gets up to ${grace} s to exit first.` : undefined,
    tone: isReached ? 'red' : undefined,
    isAbsent: !isReached,
    follows: true,
    isForecast: true,
  }
  return {
    field,
    value: probe.grpc ? `grpc on port ${probe.grpc.port}` : handlerText(probe),
    // Only a simulated kubelet reports its results.
    steps: actual ? [checks, latest, outcome] : [checks, outcome],
    sentence: PROBE_RULES[type],
  }
}

function lifecycleFigure({ pod, marked: { container, actual }, mark }: Subject): FieldFigure {
  const { postStart, preStop, stopSignal = actual?.image?.stopSignal } = container.lifecycle ?? {}
  const { terminationGracePeriodSeconds: grace = 30 } = pod.spec
  const hook = (label: string, handler: LifecycleHandler | undefined, note: string): FigureStep =>
    handler ? { label, text: handlerText(handler), note } : { label, text: 'none', isAbsent: true }
  const hooks = Object.keys(container.lifecycle ?? {}).join(', ') || NOT_SET
  const stopping: readonly FigureStep[] = [
    hook('To stop: preStop', preStop, 'runs first'),
    {
      label: 'Then the stop signal',
      text: stopSignal ?? 'SIGTERM',
      note: stopSignal ? 'asks the process to exit' : "or the image's STOPSIGNAL",
      follows: true,
    },
    { label: `After ${grace} s in all`, text: 'SIGKILL', note: 'if it still runs', follows: true },
  ]
  return {
    field: mark.container ? 'lifecycle' : 'terminationGracePeriodSeconds',
    value: mark.container ? hooks : `${grace}`,
    steps:
      mark.container && postStart
        ? [
            hook('At the start: postStart', postStart, 'if it fails, the container is killed'),
            ...stopping,
          ]
        : stopping,
    sentence: preStop && 'The time of preStop counts toward the grace period.',
  }
}

/** Shows whether one container is restarted after each kind of exit, even if the highlighted field is the pod's. */
function restartFigure({ pod, marked, mark }: Subject): FieldFigure {
  const { name, restartPolicy: own, restartPolicyRules: rules = [] } = marked.container
  const policy = own ?? pod.spec.restartPolicy
  const exit = (label: string, code: number): FigureStep => {
    if (marked.role === 'init' && code === 0)
      return { label, text: 'this init container is done', isAbsent: true, isForecast: true }
    const restarts = containerShouldRestart(undefined, { name, restartPolicy: policy }, code)
    const text = restarts ? 'it is restarted in this pod' : "it isn't restarted"
    return { label, text, isAbsent: !restarts, isForecast: true }
  }
  const exceptions = rules.map(({ action, exitCodes }): FigureStep => {
    const label = `Exit code ${exitCodes?.operator} ${exitCodes?.values?.join(', ')}`
    return { label, text: action, isForecast: true }
  })
  const code = marked.exitCode ?? marked.lastEnd?.exitCode
  const soFar: FigureStep = {
    label: `${name} so far`,
    text: formatCount(marked.restarts, 'restart'),
    note: code === undefined ? 'no exit yet' : `last exit code ${code}`,
    tone: marked.restarts > 0 ? 'amber' : 'blue',
  }
  const isJob = controllerOf(pod)?.kind === 'Job'
  const never = isJob ? 'To retry, the Job creates a new pod.' : undefined
  const backOff = 'The kubelet waits longer before each further restart.'
  const sidecar = 'It is a sidecar: it keeps running beside the containers, and ends after them.'
  const rule = marked.role === 'sidecar' ? sidecar : policy === 'Never' ? never : backOff
  const isOverridden = own !== undefined && !mark.container
  return {
    field: 'restartPolicy',
    value: (mark.container ? policy : pod.spec.restartPolicy) ?? 'Always',
    steps: [...exceptions, exit('After exit code 0', 0), exit('After another exit code', 1), soFar],
    sentence: isOverridden ? `${name} follows its own restartPolicy, ${own}.` : rule,
  }
}

function initFigure({ model: { containers } }: Subject): FieldFigure {
  const inits = containers.filter(({ role }) => role === 'init' || role === 'sidecar')
  const mains = containers.filter(({ role }) => role === 'main')
  const step = (label: string, group: readonly ContainerModel[], index: number): FigureStep => ({
    label,
    text: group.map(({ container }) => container.name).join(', '),
    note: [...new Set(group.map(({ word }) => word))].join(', '),
    tone: (group.find(({ tone }) => tone !== 'green') ?? group[0])?.tone,
    isAbsent: group.every(({ state }) => state === 'waiting'),
    follows: index > 0,
  })
  const hasSidecar = inits.some(({ role }) => role === 'sidecar')
  return {
    field: 'initContainers',
    value: inits.map(({ container }) => container.name).join(', ') || NOT_SET,
    steps: [
      ...inits.map((one, index) => step(`${index + 1}. ${one.role}`, [one], index)),
      step('Then the containers', mains, inits.length),
    ],
    sentence: `Each must succeed before the next starts.${hasSidecar ? ' A sidecar only has to start.' : ''}`,
  }
}

function limitsFigure({ pod, marked }: Subject): FieldFigure {
  const { container, actual } = marked
  const limits = container.resources?.limits ?? {}
  const { usage, throttledPercent } = actual ?? {}
  const { cpu, memory } = containerUse(pod, container, usage ?? { cpu: 0, memory: 0 })
  const isKilled = latestEnd(marked)?.reason === 'OOMKilled'
  const killing: readonly FigureStep[] = [
    { label: 'Its latest run', text: 'ran out of memory' },
    { label: 'The kernel killed it', text: 'OOMKilled', tone: 'red', follows: true },
  ]
  const meters = [cpu, memory].flatMap(({ resource, used, limit }): FigureMeter[] => {
    // After an OOM kill there is no usage, and an empty bar would suggest that the container stayed below its limit.
    if (!limit || isKilled) return []
    const isThrottled = resource === 'cpu' && throttledPercent !== undefined
    const use = usage ? `uses ${usageText(resource, used)} of` : 'no use measured, limit'
    const text = `${use} ${usageText(resource, limit)}${isThrottled ? ', throttled' : ''}`
    const tone = isThrottled ? 'amber' : 'blue'
    return [{ label: resource, text, value: used, max: limit, tone, isAmount: true }]
  })
  const rules = [
    cpu.limit && 'At the CPU limit it is slowed down.',
    memory.limit && 'Past the memory limit it is killed (OOMKilled).',
    limits['ephemeral-storage'] && 'Past the ephemeral-storage limit the pod is evicted.',
  ]
  const amounts = Object.entries(limits).map((entry) => entry.join(' '))
  const value = amounts.join(', ') || NOT_SET
  const sentence = rules.filter(Boolean).join(' ')
  return { field: 'limits', value, sentence, ...(isKilled ? { steps: killing } : { meters }) }
}

const VOLUME_RULES: { readonly [type in keyof Volume]?: string } = {
  emptyDir: 'It starts empty, survives restarts of the containers, and is deleted with the pod.',
  hostPath: "It is the node's own path: it outlives the pod, and each node has a different one.",
  downwardAPI: "The kubelet writes the pod's own fields into its files.",
  projected: 'The kubelet writes the files of several sources into one directory.',
  image: 'It has the files of an image, read-only.',
}

function volumeFigure({ pod, model, mark }: Subject): FieldFigure {
  const field = mark.container ? 'volumeMounts' : 'volumes'
  const volume = model.volumes.find(({ name }) => name === mark.item)
  if (!volume) return { field, value: `${mark.item} is ${NOT_SET}` }
  const { name, kind, source, files } = volume
  const { emptyDir = {} } = pod.spec.volumes?.find((one) => one.name === name) ?? {}
  const settings = Object.entries(emptyDir).map((entry) => entry.join(' '))
  const users = model.containers.flatMap(({ container, mounts }): FigureStep[] => {
    const own = mounts.filter((mount) => mount.name === name)
    const paths = own.map(({ mountPath, readOnly }) => mountPath + (readOnly ? ' (readOnly)' : ''))
    return own.length > 0
      ? [{ label: `${container.name} mounts it at`, text: paths.join(', ') }]
      : []
  })
  return {
    field,
    value: [name, kind, source, ...settings].filter(Boolean).join(', '),
    steps: [
      ...(users.length > 0 ? users : [{ label: 'No container mounts it', isAbsent: true }]),
      {
        label: `Volume ${name}`,
        text: [kind, source].filter(Boolean).join(' '),
        note: files.length > 0 ? `has ${files.join(', ')}` : undefined,
        tone: 'blue',
        follows: users.length > 0,
      },
    ],
    sentence: VOLUME_RULES[kind as keyof Volume],
  }
}
