// Why a container exits, and whether it will exit again.

import type { ContainerStateTerminated } from '../../../api/generated/core-v1'
import { claimKeysOf } from '../../../api/storage/claims'
import { isPodActive } from '../../../api/workloads/pod-phase'
import { parseDuration } from '../../../lab/commands/duration'
import type { Cause } from '../../../lab/diagnosis/causes'
import type { Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import { shortImage } from '../../../lab/explanations/pod-names'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { podSpecReferences } from '../../references/pod-spec-references'
import { missingObject, targetOf } from '../broken-references'
import { type DiagnosisContext, timeTolerance } from '../context'
import { dependenciesReadyAt, dependencyVerdict } from '../network/calls'
import { endingCallVerdict } from '../network/own-calls'
import { hookVerdict, startErrorVerdict } from '../pods/starting-pods'
import { deniedVolume } from '../storage/mounts'
import { fieldSource, stuck, waiting } from '../verdict'
import { commandFields, commandLineOf, mountedFiles, type PodContainer } from './containers'
import { badScriptReason, type CrashReason, crashReasonOf } from './crash-reasons'
import { lastErrorIn, lastWordsOf, shortenLine } from './log-lines'
import { missingKeyReason } from './missing-files'
import { isAbout, probeFailure } from './probes'
import { unexpandedVerdict } from './unexpanded'
import { crashFor, hiddenFile, volumeMistake } from './volume-mistakes'

/** A container that runs for longer than this between two exits works most of the time, so it isn't in a loop. */
const runLengthMax = minutes(4)
/** Without a known cause, this many crashes in a row are a loop. */
export const crashesMin = 3
/** One kill by a probe or for lack of memory can be an accident, so it takes this many to count as a loop. */
const killsMin = 2

/** The verdict for a container's exit, and the number of consecutive exits that confirm it. */
interface Ending {
  readonly verdict: Verdict
  readonly countMin: number
}

/** Explains a container that has ended, and waits for its restart or gets none. */
export function crashVerdict(context: DiagnosisContext, container: PodContainer): Verdict {
  const { pod, spec, status } = container
  const run = status?.state?.terminated ?? status?.lastState?.terminated ?? { exitCode: 0 }
  const [, backOff = ''] = /^back-off (\S+) /.exec(status?.state?.waiting?.message ?? '') ?? []
  const delay = parseDuration(backOff)
  const reportedEnd = delay === undefined ? undefined : context.timeOf(run.finishedAt) + delay
  const until = context.ifAhead(context.machinery?.restartAt(pod, spec.name) ?? reportedEnd)
  const retry: Cause = { type: 'retrying', what: `start container ${spec.name}` }
  const ending = endingOf(context, container, run)
  if (!ending) return waiting(retry, 'backOff', until)
  if (ending.verdict.state !== 'stuck' || (status?.restartCount ?? 0) + 1 >= ending.countMin) {
    return ending.verdict
  }
  const { exitCode } = run
  return waiting(
    { type: 'crashes', container: spec.name, exitCode, isRepeated: false },
    'backOff',
    until,
  )
}

/** Explains the exit of a container that won't be restarted. Undefined unless the exit shows a lasting cause. */
export function failureVerdict(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  const run = container.status?.state?.terminated
  const verdict = run && endingOf(context, container, run)?.verdict
  // A server that is killed for a probe can exit with 0.
  if (!run?.exitCode && verdict?.cause?.type !== 'probeFails') return undefined
  return verdict?.state === 'stuck' && verdict.source ? verdict : undefined
}

/** Explains a running container that is expected to exit again like its last run. Undefined if it may keep running. */
export function recurringVerdict(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  const { restartCount = 0, state, lastState } = container.status ?? {}
  const run = lastState?.terminated
  if (!run) return undefined
  const length = Math.max(0, context.timeOf(run.finishedAt) - context.timeOf(run.startedAt))
  const age = context.now - context.timeOf(state?.running?.startedAt)
  // A probe's timer isn't aligned with the container's start, so the time until a kill varies by one period.
  const { livenessProbe, startupProbe } = container.spec
  const slack = Math.max(10, livenessProbe?.periodSeconds ?? 0, startupProbe?.periodSeconds ?? 0)
  if (length > runLengthMax || age > 1.25 * length + seconds(slack)) return undefined
  const { verdict, countMin = 0 } = endingOf(context, container, run) ?? {}
  const failure = context.latestEvent(
    container.pod,
    (one) => one.message?.startsWith('Liveness') === true && isAbout(container, one),
  )
  const failsAgain =
    failure &&
    context.occurredAt(failure) > context.now - age &&
    verdict?.cause?.type === 'probeFails'
  return verdict?.state === 'stuck' && restartCount + Number(!!failsAgain) >= countMin
    ? verdict
    : undefined
}

/** Explains a container's exit. Undefined if it was stopped from outside, or if the cause has changed since. */
function endingOf(
  context: DiagnosisContext,
  container: PodContainer,
  run: ContainerStateTerminated,
): Ending | undefined {
  const { pod, spec, path } = container
  const { reason = '', exitCode, message = '' } = run
  if (reason === 'StartError')
    return { verdict: startErrorVerdict(context, container, message), countMin: 1 }
  const startedAt = context.timeOf(run.startedAt)
  const isLong = context.timeOf(run.finishedAt) - startedAt > runLengthMax
  if (reason.endsWith('Unknown') || (isLong && pod.status?.phase !== 'Failed')) return undefined
  if (reason === 'OOMKilled') {
    const limit = spec.resources?.limits?.memory ?? pod.spec.resources?.limits?.memory
    const fields = [path, ['spec']].map((parent) => [...parent, 'resources', 'limits', 'memory'])
    const cause: Cause = { type: 'outOfMemory', container: spec.name, limit: limit?.toString() }
    return { verdict: stuck(cause, context.podSource(pod, ...fields), reason), countMin: killsMin }
  }
  const killer = killerOf(context, container, startedAt)
  if (killer === 'hook') return { verdict: hookVerdict(context, container), countMin: 1 }
  // Only the user, or the stop of a machine, sends other signals.
  if (!killer && (exitCode === 137 || exitCode === 143)) return undefined
  const probe = killer && probeFailure(context, container, killer)
  const facts = context.machinery?.lastRun(pod, spec.name, 'exited')
  const output = facts?.lastOutput ?? message
  const unexpanded = !probe && unexpandedVerdict(context, container, lastErrorIn(output))
  if (unexpanded) return { verdict: unexpanded, countMin: 1 }
  const interpreter = facts?.badScript ? [facts.badScript.interpreter] : []
  const own =
    hiddenFile(context, container, interpreter) ?? volumeMistake(context, container, output)
  const known = probe
    ? undefined
    : (deniedVolume(context, container, { exitCode, output }) ??
      badScriptReason(facts?.badScript, output) ??
      missingKeyReason(context, container, output) ??
      crashReasonOf(output))
  const isCertain = probe ? probe.isCertain : own || (known && !known.mayPass)
  const dependency =
    isCertain || (!probe && exitCode === 0) ? undefined : dependencyVerdict(context, container)
  if (dependency) return { verdict: dependency, countMin: 1 }
  const isUnexplained = !probe && !own && (!known || known.fields.includes('serviceAccountName'))
  const call = isUnexplained && exitCode !== 0 && endingCallVerdict(context, container, run)
  if (call) return { verdict: call, countMin: known ? 1 : crashesMin }
  const changedAt = Math.max(
    configuredAt(context, container),
    isCertain ? startedAt - seconds(60) : dependenciesReadyAt(context, container),
  )
  if (
    changedAt + timeTolerance > startedAt &&
    changedAt > context.timeOf(pod.status?.startTime) + timeTolerance
  )
    return undefined
  // A probe that has passed before may pass again after the restart, so one kill doesn't prove a mistake.
  const isHopeless =
    isCertain && killer && !context.machinery?.hasEverPassed(pod, spec.name, killer)
  if (probe) return { verdict: probe.verdict, countMin: isHopeless ? 1 : killsMin }
  if (own) return { verdict: crashFor(container, own), countMin: 1 }
  return known
    ? knownEnding(context, container, known)
    : plainEnding(context, container, { exitCode, output })
}

/** Returns what made the kubelet kill a run. Undefined if it didn't. */
function killerOf(context: DiagnosisContext, container: PodContainer, startedAt: Micros) {
  const event = context.latestEvent(
    container.pod,
    (one) =>
      one.reason === 'Killing' && isAbout(container, one) && /failed/i.test(one.message ?? ''),
  )
  // The kubelet's spam filter drops most Events of a crash loop, so an old Event counts if it has been repeated.
  if (!event || (context.occurredAt(event) < startedAt && (event.count ?? 1) < crashesMin))
    return undefined
  const [, probe] = /failed (liveness|startup) probe/.exec(event.message ?? '') ?? []
  return (probe as 'liveness' | 'startup' | undefined) ?? 'hook'
}

/** Returns when the pod's ConfigMaps, Secrets, permissions or policies last changed, or -Infinity. */
function configuredAt(context: DiagnosisContext, { pod }: PodContainer): Micros {
  const configs = [...podSpecReferences(pod.spec, [])]
    .filter(({ type, isWeak }) => !isWeak && (type === 'ConfigMap' || type === 'Secret'))
    .flatMap((reference) => targetOf(context, pod, reference) ?? [])
  const rules = ['Role', 'RoleBinding', 'NetworkPolicy'].flatMap((kind) =>
    context.objects.listIn(kind, pod.metadata.namespace),
  )
  return Math.max(
    ...[...configs, ...rules, ...context.objects.list('ClusterRoleBinding')].map((config) =>
      context.writtenAt(config),
    ),
  )
}

const toKey = (part: string): string | number => (/^\d+$/.test(part) ? Number(part) : part)

function knownEnding(
  context: DiagnosisContext,
  container: PodContainer,
  known: CrashReason,
): Ending | undefined {
  const { pod, spec, path } = container
  const { cause: reason, fix, fields, subject, mayPass } = known
  const sharing = fields.includes('volumes') && sharedClaimSource(context, container)
  const source =
    sharing ||
    (fields.includes('config') && configSource(context, container, subject)) ||
    context.podSource(
      pod,
      ...fields.flatMap((field) =>
        [path, ['spec']].map((at) => [...at, ...field.split('.').map(toKey)]),
      ),
    )
  if (fields.includes('host')) {
    const [name = '', namespace = pod.metadata.namespace] = subject.split('.')
    const service = context.objects.get('Service', `${namespace}/${name}`)
    const startedAt = context.timeOf(
      (container.status?.state?.terminated ?? container.status?.lastState?.terminated)?.startedAt,
    )
    if (!service)
      return {
        verdict: stuck(missingObject(context, 'Service', subject), source, `${reason}.`),
        countMin: 1,
      }
    if (context.writtenAt(service) + timeTolerance > startedAt) return undefined
  }
  const verdict = stuck({ type: 'crashesBecause', container: spec.name, reason, fix }, source)
  // If the container is running again, the reason for its last crash may be gone.
  const isCertain = sharing || (!mayPass && !container.status?.state?.running)
  return { verdict, countMin: isCertain ? 1 : crashesMin }
}

/** Returns the field that gives another pod the same claim. Undefined if no other pod has it. */
function sharedClaimSource(context: DiagnosisContext, { pod }: PodContainer): Source | undefined {
  const { objects } = context
  const other = claimKeysOf(pod)
    .flatMap((key) => objects.podsOfClaim(key))
    .find((one) => one !== pod && isPodActive(one))
  if (!other) return undefined
  const workload = context.workloadOf(pod)
  if (context.workloadOf(other) !== workload) return context.podSource(pod, ['spec', 'volumes'])
  const isUpdate = objects.controllerOf(other) !== objects.controllerOf(pod)
  return fieldSource(workload, ['spec', isUpdate ? 'strategy' : 'replicas'])
}

/** Returns the mounted ConfigMap key that is the file `subject` or mentions it, or else the only mounted key. */
function configSource(
  { objects }: DiagnosisContext,
  container: PodContainer,
  subject: string,
): Source | undefined {
  const keys = mountedFiles(objects, container)
  const found =
    keys.find(
      ({ key, text }) => subject !== '' && (subject.endsWith(`/${key}`) || text.includes(subject)),
    ) ?? (keys.length === 1 ? keys[0] : undefined)
  return found && fieldSource(found.map, ['data', found.key])
}

function plainEnding(
  context: DiagnosisContext,
  container: PodContainer,
  { exitCode, output }: { readonly exitCode: number; readonly output: string },
): Ending {
  const { pod, spec } = container
  const line = commandLineOf(spec)
  const command = context.podSource(pod, ...commandFields(container))
  const lastLine =
    output
      .split('\n')
      .findLast((one) => /\w/.test(one))
      ?.trim() ?? ''
  const [, program] = /([^\s:]+): (?:command )?not found$/.exec(lastLine) ?? []
  if (exitCode === 127 && program && line.includes(program)) {
    const cause: Cause = { type: 'noProgram', image: shortImage(spec.image ?? ''), program }
    return { verdict: stuck(cause, command, lastLine), countMin: 1 }
  }
  const hasBranches = /\b(if|case|while|until)\b|\|\|/.test(line)
  const isOrdered = !hasBranches && new Set(line.match(/\bexit \d+\b/g)).has(`exit ${exitCode}`)
  if (exitCode === 0 || isOrdered) {
    return {
      verdict: stuck(
        {
          type: 'commandEnds',
          container: spec.name,
          exitCode,
          logLine: lastWordsOf(context, container),
        },
        command,
      ),
      countMin: isOrdered ? 1 : crashesMin,
    }
  }
  // A command-line tool begins its error messages with its own name, as in `cp: can't stat`.
  const words = new Set(line.split(/[\s;&|/]+/))
  const error = output
    .split('\n')
    .find((one) => words.has(/^([a-z][\w-]*): /.exec(one)?.[1] ?? ' '))
  const cause: Cause = {
    type: 'crashes',
    container: spec.name,
    exitCode,
    isRepeated: true,
    ...(pod.spec.restartPolicy === 'Never' && { isFinal: true }),
    logLine: (error ? shortenLine(error) : lastErrorIn(output)) ?? lastWordsOf(context, container),
  }
  const [, file] = /(\/\S+?):\d+\b/.exec(lastLine) ?? []
  const config = file === undefined ? undefined : configSource(context, container, file)
  const isNamed = config?.type === 'object' && file?.endsWith(`/${config.field[1]}`)
  return {
    verdict: stuck(cause, isNamed ? config : error ? command : undefined),
    countMin: crashesMin,
  }
}
