// Attaches to the container that `kubectl debug` created. Mirrors `DebugOptions.handleAttachPod` in
// k8s.io/kubectl.
import type { ContainerStatus, Pod } from '../../../../api/generated/core-v1'
import { resourcePath } from '../../../../api/object'
import { PODS } from '../../../../api/resources'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { watchObject, watchTimedOut } from '../../watch-object'
import { attachTo } from '../attach'

/**
 * Waits for the debug container to start and attaches to it. Prints the container's log instead if
 * it has already terminated or the attach fails.
 */
export function* attachDebugger(call: Call, pod: Pod, container: string): Task<void> {
  const { namespace = '', name } = pod.metadata
  const printedWarnings = new Set<string>()
  const startedPod = yield* watchObject(
    call,
    { resource: PODS, namespace, name },
    undefined,
    function* ({ type, object }) {
      if (!object || type === 'DELETED') throw new CliFailure('pods "" not found')
      const { state } = statusOf(object as Pod, container) ?? {}
      if (state?.running || state?.terminated) return object as Pod
      const reason = state?.waiting?.message
      if (reason && !printedWarnings.has(reason) && !call.flags.is('quiet')) {
        printedWarnings.add(reason)
        yield* call.printError(`Warning: container ${container}: ${reason}`)
      }
      return undefined
    },
  )
  if (startedPod === watchTimedOut) return
  if (!statusOf(startedPod, container)?.state?.terminated) {
    try {
      yield* attachTo(call, startedPod, container)
      return
    } catch (error) {
      if (!(error instanceof CliFailure)) throw error
      const reason = `couldn't attach to pod/${name}, falling back to streaming logs: ${error.message}`
      yield* call.printError(`warning: ${reason}`)
    }
  }
  const path = resourcePath(PODS, { namespace, name, subresource: 'log' })
  const log = yield* call.client.request<string>({ method: 'GET', path, query: { container } })
  yield* call.print(log)
}

function statusOf({ status }: Pod, container: string): ContainerStatus | undefined {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses } = status
  return [
    ...initContainerStatuses,
    ...containerStatuses,
    ...(ephemeralContainerStatuses ?? []),
  ].find(({ name }) => name === container)
}
