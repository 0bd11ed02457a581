import type { ConfigMap } from '../../../api/generated/core-v1'
import { formatTime } from '../../../api/machinery/time'
import { CONFIGMAPS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { isAlreadyExists } from '../../../client/result'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import type { NodeReadiness } from './cluster-state'

/**
 * The ConfigMap that holds the autoscaler's status. Events about node groups are recorded on it
 * too.
 */
export const statusConfigMap = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { namespace: 'kube-system', name: 'cluster-autoscaler-status' },
} as const

export interface GroupStatus {
  readonly name: string
  readonly min: number
  readonly max: number
  readonly size: number
  /** The readiness of each of the group's instances. */
  readonly members: readonly NodeReadiness[]
  /** The number of the group's nodes that are currently unneeded. */
  readonly candidates: number
  readonly isBackingOff: boolean
  readonly isHealthy: boolean
}

/**
 * Writes the autoscaler's status ConfigMap, like upstream's `WriteStatusConfigMap`. An unchanged
 * status isn't written, so its timestamp is the time of the last change.
 */
export class StatusWriter {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  #written = ''

  constructor(env: ProcessEnv, client: ApiClient) {
    this.#env = env
    this.#client = client
  }

  *write(groups: readonly GroupStatus[], isHealthy: boolean): Task<void> {
    const health = `clusterWide:\n  health:\n    status: ${isHealthy ? 'Healthy' : 'Unhealthy'}\n`
    const text = `autoscalerStatus: Running\n${health}nodeGroups:\n${groups.map(groupText).join('')}`
    if (text === this.#written) return
    const now = formatTime(this.#env.clock.wall())
    const data = { status: `time: "${now}"\n${text}` }
    const created = yield* this.#client.create<ConfigMap>(CONFIGMAPS, { ...statusConfigMap, data })
    if (created.ok) this.#written = text
    if (created.ok || !isAlreadyExists(created.error)) return
    const updated = yield* this.#client.update<ConfigMap>(CONFIGMAPS, { ...statusConfigMap, data })
    if (updated.ok) this.#written = text
  }
}

function groupText(group: GroupStatus): string {
  const { name, min, max, size, members, candidates, isBackingOff } = group
  const count = (readiness: NodeReadiness) => members.filter((other) => other === readiness).length
  const activity = count('upcoming') > 0 ? 'InProgress' : 'NoActivity'
  const scaleUp = !group.isHealthy ? 'Unhealthy' : isBackingOff ? 'Backoff' : activity
  return `- name: ${name}
  health:
    status: ${group.isHealthy ? 'Healthy' : 'Unhealthy'}
    nodeCounts:
      registered:
        ready: ${count('ready')}
        unready:
          total: ${count('unready')}
      longUnregistered: ${count('longUnregistered')}
    cloudProviderTarget: ${size}
    minSize: ${min}
    maxSize: ${max}
  scaleUp:
    status: ${scaleUp}
  scaleDown:
    status: ${candidates > 0 ? 'CandidatesPresent' : 'NoCandidates'}
    candidates: ${candidates}
`
}
