// Finds the replicas of the script that a close-up is about.
import type { Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import type { ScriptReport, ScriptsInspection } from '#engine/lab/inspections/scripts'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { resolveResource } from '#engine/lab/lessons/stage-targets'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import type { Tone } from '../../../kinds/kind'
import { runsScript, scriptTargetOf } from '../../../kinds/others/scripts'
import { hasCrashed } from '../../../kinds/pod/containers'
import { podView } from '../../../kinds/pod/state'
import { useInspections } from '../../../session/engine/use-inspection'
import { subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { derive } from '../../../session/sources/derive'
import { useDerived } from '../../../session/sources/hooks'
import type { Subject } from '../../../session/subject'

export interface Replica {
  readonly name: string
  readonly tone: Tone
  readonly word: string
  readonly note?: string | undefined
  /** Undefined until the pod's container has started. */
  readonly report?: ScriptReport | undefined
}

export interface ScriptView {
  /** If the script has no pod, this is a single placeholder with the script's last report. */
  readonly replicas: readonly Replica[]
  readonly cards: readonly Subject[]
}

/** The suffix that a controller adds to a workload's name for a pod. Only the name links a deleted pod to its owner. */
const POD_SUFFIX = /(-[4-9bcdf]{6,10})?-[b-df-hj-np-tv-xz24-9]{5}$|-\d+$/

const workloadOf = (podKey: string) => podKey.replace(POD_SUFFIX, '')
const podKeyOf = ({ namespace, pod }: ScriptReport) => `${namespace}/${pod}`

const STATES = {
  starting: { tone: 'blue', word: 'Starting' },
  standby: { tone: 'grey', word: 'Standby', note: 'Waits for the Lease' },
  syncing: { tone: 'amber', word: 'Syncing', note: 'Waits for its caches' },
  running: { tone: 'green', word: 'Active' },
  ended: { tone: 'red', word: 'Not running' },
} as const

function replicaOf(pod: Pod, reports: readonly ScriptReport[]): Replica {
  const { name } = pod.metadata
  const report = reports.findLast((each) => podKeyOf(each) === keyOf(pod))
  if (report && report.state !== 'ended') return { name, report, ...STATES[report.state] }
  const { word } = podView(pod, { nodeReady: 'True' })
  if (!report) return { name, tone: 'amber', word: 'Not running', note: word }
  return { name, report, ...STATES.ended, ...(hasCrashed(pod) && { word: 'Crashed', note: word }) }
}

/** Undefined if the close-up's object neither runs a script, nor is of a custom kind that one watches. */
export function useScript(closeUp: CloseUp): ScriptView | 'loading' | undefined {
  const { cluster } = useSession()
  const target = scriptTargetOf(closeUp)
  const hosts = useTargetObjects(target).filter(runsScript)
  const results = useInspections<ScriptsInspection>([{ kind: 'scripts' }])
  const allPods = useDerived(
    () => derive([cluster.pods], () => cluster.pods.all().filter(runsScript)),
    [cluster],
  )
  if (!target) return undefined
  if (!results) return hosts.length + allPods.length > 0 ? 'loading' : undefined
  const all = results[0]?.scripts ?? []
  const { group = '', kind } = resolveResource(target.resource, cluster.definitions.all()) ?? {}
  const isNamed = (report: ScriptReport) =>
    kind === 'Pod'
      ? podKeyOf(report) === `${target.namespace ?? 'default'}/${target.name}`
      : group.includes('.') && report.watched[0]?.group === group && report.watched[0].kind === kind
  const workloads = new Set([
    ...hosts.map((host) => (kind === 'Pod' ? workloadOf(keyOf(host)) : keyOf(host))),
    ...all.filter(isNamed).map(podKeyOf).map(workloadOf),
  ])
  if (workloads.size === 0) return undefined
  const reports = all.filter((report) => workloads.has(workloadOf(podKeyOf(report))))
  const pods = allPods.filter((pod) => workloads.has(workloadOf(keyOf(pod))))
  const replicas = pods.map((pod) => replicaOf(pod, reports))
  const report = reports.at(-1)
  const podless = { name: 'No pod', report, ...STATES[report?.state ?? 'ended'] }
  return {
    replicas: replicas.length > 0 ? replicas : [podless],
    cards: [...hosts, ...pods].map(subjectOf),
  }
}
