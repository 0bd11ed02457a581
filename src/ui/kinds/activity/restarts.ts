import type { ContainerStatus, Pod } from '../../../api/generated/core-v1'
import { keyOf } from '../../../api/object'
import { microsOf } from '../../base/time'
import { formatCount } from '../../base/words'
import type { Change } from '../../session/table'
import { podName } from '../pod/names'
import type { ActivityContext, TableChanges } from './activity-context'
import type { Caption } from './caption'
import { CaptionGrouper } from './caption-grouper'
import type { Narrator } from './narrator'

/**
 * Narrates single container restarts. Crash loops are reported by the workload and bare pod
 * narrators instead.
 */
export class RestartNarrator implements Narrator {
  readonly #groups = new CaptionGrouper(5_000_000)

  narrate({ pods }: TableChanges, context: ActivityContext): readonly Caption[] {
    return pods.flatMap((change) => this.#captionFor(change, context) ?? [])
  }

  #captionFor({ before, now }: Change<Pod>, context: ActivityContext): Caption | undefined {
    const restarted = before && now && findRestartedContainer(before, now)
    if (!restarted || isCausedByReboot(now, restarted, context)) return undefined
    const { uid = '', namespace = '' } = now.metadata
    const time = context.timeOf(restarted.state?.running?.startedAt)
    const cause = causeOf(restarted, context.hints.unhealthy.has(uid))
    const { topic, names } = this.#groups.add(`restart ${namespace} ${cause}`, keyOf(now), time)
    const count = names.length
    const containersText =
      count === 1 ? containerText(now, restarted) : `Containers of ${formatCount(count, 'pod')}`
    const which = count === 1 ? 'it' : 'them'
    return {
      topic,
      time,
      tone: 'warn',
      reason: 'Restarted',
      namespace,
      mark: 'failure',
      subjects: names.map((key) => ({ kind: 'pod', key })),
      text: `${containersText} ${CAUSES[cause](restarted)}, so the kubelet restarted ${which}.`,
    }
  }
}

/**
 * Returns a container that exited and was restarted without a back-off between the two versions of
 * a pod. Undefined if there is none.
 */
function findRestartedContainer(before: Pod, now: Pod): ContainerStatus | undefined {
  if (before.metadata.uid !== now.metadata.uid) return undefined
  const previousByName = new Map(
    before.status?.containerStatuses?.map((status) => [status.name, status]),
  )
  return now.status?.containerStatuses?.find((status) => {
    const old = previousByName.get(status.name)
    const isNew = old !== undefined && old.restartCount < status.restartCount
    const isLooping = old?.state?.waiting?.reason === 'CrashLoopBackOff'
    return isNew && status.state?.running && status.lastState?.terminated && !isLooping
  })
}

type Cause = 'probe' | 'memory' | 'end'

const CAUSES: { readonly [cause in Cause]: (container: ContainerStatus) => string } = {
  probe: () => 'failed the liveness probe',
  memory: () => 'used more memory than the limit allows',
  end: ({ lastState }) => `ended with exit code ${lastState?.terminated?.exitCode}`,
}

function causeOf({ lastState }: ContainerStatus, isUnhealthy: boolean): Cause {
  if (isUnhealthy) return 'probe'
  return lastState?.terminated?.reason === 'OOMKilled' ? 'memory' : 'end'
}

function containerText(pod: Pod, { name }: ContainerStatus): string {
  const isOnlyContainer = pod.spec?.containers.length === 1
  return `${isOnlyContainer ? 'The container' : `Container ${name}`} of ${podName(pod)}`
}

/**
 * Returns whether a container restarted because its machine rebooted. The machine's own caption
 * covers those restarts.
 */
function isCausedByReboot(pod: Pod, { state }: ContainerStatus, { lab }: ActivityContext): boolean {
  const machine = lab.machines.find(({ id }) => id === pod.spec?.nodeName)
  const started = microsOf(state?.running?.startedAt, lab.epochMs) ?? 0
  return machine !== undefined && machine.since > 0 && started - machine.since < 60_000_000
}
