// The attached mode of `kubectl run`. Mirrors `handleAttachPod` and `waitForPod` in
// k8s.io/kubectl/pkg/cmd/run.
import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { resourcePath } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { deleteAll } from '../deleting'
import { UnprefixedFailure } from '../failure'
import type { Target } from '../select'
import { watchObject, watchTimedOut } from '../watch-object'
import type { ObjectWriter } from '../writing/writing'
import { attachTo } from './attach'

/**
 * Attaches to the container of the pod that `kubectl run -it` created, and returns the exit code
 * for kubectl. With `--rm`, deletes the pod afterwards.
 */
export function* runAttached(call: Call, writer: ObjectWriter, pod: Pod): Task<number> {
  const { flags } = call
  const { restartPolicy } = pod.spec
  const { name } = pod.metadata
  const resource = (yield* call.client.kind('v1', 'Pod'))!
  const target = { resource, namespace: call.namespace, name }
  try {
    const startedPod = yield* waitForPod(call, target, hasStarted)
    if (isTerminated(startedPod)) yield* printLog(call, startedPod)
    else yield* attachTo(call, startedPod, target.name)
    if (flags.is('leave-stdin-open') || restartPolicy === 'Always') return 0
    const isDone = restartPolicy === 'OnFailure' ? hasSucceeded : isTerminated
    return exitCodeOf(yield* waitForPod(call, target, isDone))
  } finally {
    if (flags.is('rm')) {
      yield* deleteAll(call, writer, [target], {
        propagationPolicy: 'Background',
        gracePeriodSeconds: -1,
        isForced: false,
        ignoresNotFound: true,
        waits: true,
      })
    }
  }
}

const hasSucceeded = ({ status }: Pod) => status.phase === 'Succeeded'
const isTerminated = (pod: Pod) => hasSucceeded(pod) || pod.status.phase === 'Failed'
const hasStarted = (pod: Pod) =>
  isTerminated(pod) || (pod.status.phase === 'Running' && isReady(pod))

function* waitForPod(call: Call, target: Target, predicate: (pod: Pod) => boolean): Task<Pod> {
  const timeout = call.flags.duration('pod-running-timeout') || undefined
  // biome-ignore lint/correctness/useYield: the callback must be a task but never waits
  const found = yield* watchObject(call, target, timeout, function* ({ type, object }) {
    if (type === 'DELETED' || type === 'MISSING')
      throw new CliFailure(`pods "${target.name}" not found`)
    return object && predicate(object as Pod) ? (object as Pod) : undefined
  })
  if (found === watchTimedOut) throw new CliFailure('timed out waiting for the condition')
  return found
}

function* printLog(call: Call, { metadata: { namespace = '', name } }: Pod): Task<void> {
  const path = resourcePath(PODS, { namespace, name, subresource: 'log' })
  const text = yield* call.client.request<string>({
    method: 'GET',
    path,
    query: { container: name },
  })
  yield* call.print(text)
}

/**
 * Returns 0 for a pod that succeeded. For a failed pod, throws an error with the container's exit
 * code and termination reason.
 */
function exitCodeOf({ metadata: { namespace, name }, status }: Pod): number {
  if (status.phase === 'Succeeded') return 0
  const terminated = status.containerStatuses?.[0]?.state?.terminated
  if (!terminated?.exitCode)
    throw new CliFailure(`pod ${namespace}/${name} failed with unknown exit code`)
  const { exitCode, reason = '', message = '' } = terminated
  throw new UnprefixedFailure(
    `pod ${namespace}/${name} terminated (${reason})\n${message}`,
    exitCode,
  )
}
