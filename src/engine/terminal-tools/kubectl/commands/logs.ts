// `kubectl logs`. Mirrors `LogsOptions.RunLogs` in k8s.io/kubectl.
import type { Pod } from '../../../api/generated/core-v1'
import { resourcePath } from '../../../api/object'
import { PODS } from '../../../api/resources'
import { ReceiveBuffer } from '../../../client/receive-buffer'
import type { ApiRequest, ApiResponse } from '../../../client/request'
import type { WatchHandle } from '../../../client/transport'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { ServerFailure, statusOf } from '../failure'
import { interfaceOf } from '../interface/interface'
import {
  annotatedDefaultContainer,
  type FoundPods,
  firstContainer,
  hasContainer,
  requireContainer,
  resolvePods,
} from '../pods/find-pod'

/** The default for `--tail`, in lines per container, when pods are selected with `--selector`. */
const selectorTail = 10
const retryPeriod = seconds(1)

interface LogSource {
  readonly pod: Pod
  readonly container: string
}

export const logs: Command = {
  ...interfaceOf('logs'),
  *run(call) {
    const { flags } = call
    validateFlags(call)
    const sources = yield* sourcesOf(call, yield* podsOf(call))
    const max = flags.number('max-log-requests')
    if (flags.is('follow') && sources.length > 1 && sources.length > max) {
      throw new CliFailure(
        `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${max}, use --max-log-requests to increase the limit`,
      )
    }
    if (flags.is('follow')) yield* followLogs(call, sources)
    else for (const source of sources) yield* printLog(call, source)
  },
}

const usage =
  "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command"

function validateFlags(call: Call): void {
  const { flags, args } = call
  const hasSelector = flags.text('selector') !== ''
  if (args.length > 2 || (args.length === 0 && !hasSelector)) throw call.usageError(usage)
  if (hasSelector && args.length === 1) {
    throw call.usageError('only a selector (-l) or a POD name is allowed')
  }
  if (flags.text('since-time') && flags.duration('since') !== 0) {
    throw new CliFailure('at most one of `sinceTime` or `sinceSeconds` may be specified')
  }
  const container = args[1] ?? flags.text('container')
  if (flags.is('all-containers') && container) {
    throw new CliFailure(
      `--all-containers=true should not be specified with container name ${container}`,
    )
  }
  if (flags.has('container') && args.length === 2) {
    throw new CliFailure('only one of -c or an inline [CONTAINER] arg is allowed')
  }
  if (flags.number('limit-bytes') < 0) throw new CliFailure('--limit-bytes must be greater than 0')
  if (flags.duration('since') < 0) throw new CliFailure('--since must be greater than 0')
  if (flags.number('tail') < -1) throw new CliFailure('--tail must be greater than or equal to -1')
}

function* podsOf(call: Call): Task<readonly Pod[]> {
  const { flags, args, client, namespace } = call
  const labelSelector = flags.text('selector')
  if (labelSelector) {
    const all = yield* client.list<Pod>(PODS, namespace, { labelSelector })
    if (all.length === 0) yield* call.printError(`No resources found in ${namespace} namespace.`)
    return all
  }
  const { pods, isNamed } = yield* podsForArg(call, args[0] as string)
  const [first] = pods
  if (!first) throw new CliFailure('timed out waiting for the condition')
  if (flags.is('all-pods')) return pods
  if (pods.length > 1 && !isNamed) {
    yield* call.printError(`Found ${pods.length} pods, using pod/${first.metadata.name}`)
  }
  return [first]
}

function* podsForArg(call: Call, arg: string): Task<FoundPods> {
  try {
    return yield* resolvePods(call, arg, 'logs')
  } catch (error) {
    if (!(error instanceof ServerFailure) || !error.isNotFound) throw error
    const namespaceSuffix = `in namespace "${call.namespace}"`
    throw new CliFailure(`error from server (NotFound): ${error.status.message} ${namespaceSuffix}`)
  }
}

function* sourcesOf(call: Call, pods: readonly Pod[]): Task<readonly LogSource[]> {
  const sources: LogSource[] = []
  for (const pod of pods) {
    if (call.flags.is('all-containers')) {
      const { containers, initContainers = [], ephemeralContainers = [] } = pod.spec
      const all = [...initContainers, ...containers, ...ephemeralContainers]
      sources.push(...all.map(({ name }) => ({ pod, container: name })))
    } else sources.push({ pod, container: yield* selectContainer(call, pod) })
  }
  return sources
}

function* selectContainer(call: Call, pod: Pod): Task<string> {
  const requested = call.args[1] ?? call.flags.text('container')
  if (requested) return requireContainer(pod, requested)
  const defaultName = annotatedDefaultContainer(pod)
  if (defaultName && hasContainer(pod, defaultName)) return defaultName
  if (defaultName) {
    yield* call.printError(
      `Default container name "${defaultName}" not found in pod ${pod.metadata.name}`,
    )
  }
  return yield* firstContainer(call, pod, call.flags.is('all-pods'))
}

function requestFor({ flags }: Call, { pod, container }: LogSource): ApiRequest {
  const { namespace, name } = pod.metadata
  const usesSelectorTail = flags.text('selector') !== '' && !flags.has('tail')
  const tail = usesSelectorTail ? selectorTail : flags.number('tail')
  const since = Math.round(flags.duration('since') / seconds(1))
  const query: { [name: string]: string } = { container }
  if (flags.is('follow')) query.follow = 'true'
  if (flags.is('previous')) query.previous = 'true'
  if (flags.is('timestamps')) query.timestamps = 'true'
  if (tail >= 0) query.tailLines = String(tail)
  if (flags.number('limit-bytes') > 0) query.limitBytes = flags.text('limit-bytes')
  if (flags.text('since-time')) query.sinceTime = flags.text('since-time')
  if (flags.duration('since') > 0) query.sinceSeconds = String(since)
  const path = resourcePath(PODS, { namespace: namespace ?? '', name, subresource: 'log' })
  return { method: 'GET', path, query }
}

function* printLog(call: Call, source: LogSource): Task<void> {
  try {
    const text = yield* call.client.request<string>(requestFor(call, source))
    yield* call.print(addPrefix(call, source, text))
  } catch (error) {
    if (!(error instanceof ServerFailure) || !call.flags.is('ignore-errors')) throw error
    yield* call.print(`error: ${error.status.message}\n`)
  }
}

/** With `--prefix` or `--all-pods`, starts each log line with `[pod/NAME/CONTAINER]`. */
function addPrefix({ flags }: Call, { pod, container }: LogSource, text: string): string {
  if (!flags.is('prefix') && !flags.is('all-pods')) return text
  return text.replace(/^(?=.|\n)/gm, `[pod/${pod.metadata.name}/${container}] `)
}

/** An event while logs are followed: new log text, the end of a stream, or a retry that is due. */
type FollowEvent =
  | { readonly text: string }
  | { readonly source: LogSource; readonly end: ApiResponse }
  | { readonly retry: LogSource }

/**
 * Follows all logs concurrently. A request that the server rejects, for example because the
 * container has not started, is retried every second until `--pod-running-timeout`.
 */
function* followLogs(call: Call, sources: readonly LogSource[]): Task<void> {
  const { env, flags } = call
  const events = new ReceiveBuffer<FollowEvent>()
  const watches = new Map<LogSource, WatchHandle>()
  const opened = new Set<LogSource>()
  const deadline = env.now() + flags.duration('pod-running-timeout')
  const openStream = (source: LogSource) => {
    const watch = call.client.server.watch(requestFor(call, source), {
      onOpen: () => opened.add(source),
      onEvent: () => {},
      onText: (text) => {
        // Drop log lines while the buffer is full. A slow reader also loses lines when a real log
        // is rotated.
        if (!events.isFull) events.push({ text: addPrefix(call, source, text) }, text.length)
      },
      onClose: (end) => events.push({ source, end }),
    })
    watches.set(source, watch)
  }
  try {
    for (const source of sources) openStream(source)
    for (let open = sources.length; open > 0;) {
      const next = yield* wait(events.receive())
      if ('text' in next) yield* env.output.write(bytesOf(next.text))
      else if ('retry' in next) openStream(next.retry)
      else if (next.end.status >= 200 && next.end.status < 300) open--
      else {
        const { source, end } = next
        const status = statusOf(end.status, end.body)
        if (flags.is('ignore-errors')) {
          yield* call.print(`error: ${status.message}\n`)
          open--
          continue
        }
        if (end.status === 0 && opened.has(source)) throw new CliFailure('unexpected EOF')
        if (end.status === 0) throw new ServerFailure(status)
        yield* call.printError(status.message ?? '')
        if (env.now() + retryPeriod > deadline) throw new CliFailure('context deadline exceeded')
        env.sleep(retryPeriod).onDone(() => events.push({ retry: source }))
      }
    }
  } finally {
    for (const watch of watches.values()) watch.close()
  }
}
