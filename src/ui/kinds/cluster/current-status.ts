// The status line of a session's cluster.

import type { HorizontalPodAutoscaler } from '../../../api/generated/autoscaling-v2'
import { NODES, PODS } from '../../../api/resources'
import type { Diagnosis } from '../../../lab/diagnosis/diagnosis'
import { longText } from '../../../lab/diagnosis/text'
import { quorumOf } from '../../../lab/quorum'
import { type LabState, recentSeconds } from '../../../lab/state'
import { clockText } from '../../base/time'
import { formatList } from '../../base/words'
import { supports } from '../../session/capabilities'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { isHostedMaster } from '../machine/state'
import { NODE_HIDDEN } from '../pod/state'
import { slowTimeOf } from '../traffic/traffic'
import { diagnosisOf, entryFor } from './diagnosis'
import { labFaults } from './lab-faults'
import { alarmsOf, statusSentence } from './status'
import { podSymptoms } from './symptoms'
import { viewsOf } from './views'
import { gapOf } from './visibility'

export interface CurrentStatus {
  /** `silent` means that the API server doesn't respond. */
  readonly tone: 'calm' | 'starting' | 'degraded' | 'silent'
  readonly sentence: string
  /** Whether a part of the app is stuck, or visits fail or are slow, whatever the machines do. */
  readonly isAppBroken?: boolean
  /** Whether the sentence names a bottleneck. */
  readonly hasBottleneck?: boolean
}

const STARTING =
  'The cluster is starting. Machines boot, etcd elects a leader, and API servers start.'

/** The cluster's health, without what the page hides from a learner. */
export const statusOf = perSession((session) => {
  const { api, lab, cluster, loadingStatus = lab } = session
  const diagnosis = diagnosisOf(session)
  const sources = [api, lab, diagnosis, cluster.nodes, cluster.pods, cluster.access, loadingStatus]
  return derive(sources, (): CurrentStatus => {
    const [state, health, found] = [lab.get(), api.get(), diagnosis.get()]
    const isSimulated = supports(session, 'xray')
    const loading = session.loadingStatus?.get()
    if (loading || !state || health.state === 'starting') {
      return { tone: 'starting', sentence: loading || (isSimulated ? STARTING : 'Connecting…') }
    }
    if (health.state === 'forbidden') {
      const why = found
        ? ', because the ClusterRoleBinding kubeadm:cluster-admins no longer applies'
        : ''
      return { tone: 'silent', sentence: `The administrator is forbidden${why}.` }
    }
    if (health.state === 'silent') {
      const what = isSimulated ? "The API server hasn't responded" : 'The page has had no updates'
      const silence = `${what} since ${clockText(health.since, 0)}.`
      const status = found && isSimulated && diagnosedStatus(session, found, silence)
      return { tone: 'silent', sentence: status ? status.sentence : silence }
    }
    const status = found ? diagnosedStatus(session, found) : symptomsOf(session)
    const isCounted = !found || !isSimulated
    const count = isCounted ? nodesText(session) : status.tone === 'calm' && healthyText(state)
    const parts = [count, status.sentence, gapOf(session, NODES), gapOf(session, PODS)]
    return { ...status, sentence: parts.filter(Boolean).join(' ') }
  })
})

/** The sentence is empty if nothing is wrong. `silence` says since when the API doesn't respond. */
function diagnosedStatus(session: Session, diagnosis: Diagnosis, silence = ''): CurrentStatus {
  const lab = session.lab.get()!
  const alarms = alarmsOf(diagnosis, lab)
  const cluster = [...alarms.cluster, ...labFaults(lab), silence].filter(Boolean)
  const bottleneck = bottleneckText(lab, diagnosis, session.cluster.horizontalPodAutoscalers.all())
  const visits = visitsText(lab)
  const app = bottleneck || alarms.app || visits
  const sentence = statusSentence(cluster, app)
  const isAppBroken = alarms.isAppStuck || bottleneck !== '' || visits !== ''
  const tone = sentence === '' ? 'calm' : 'degraded'
  return { tone, sentence, isAppBroken, hasBottleneck: bottleneck !== '' }
}

function readinessOf(session: Session): readonly string[] {
  return Object.values(viewsOf(session).nodeReady.get()).filter((one) => one !== NODE_HIDDEN)
}

/** Only what kubectl would show, for as long as the page has no diagnosis. */
function symptomsOf(session: Session): CurrentStatus {
  const sentence = podSymptoms(session.cluster.pods.all())
  const isCalm = sentence === '' && readinessOf(session).every((status) => status === 'True')
  return { tone: isCalm ? 'calm' : 'degraded', sentence, isAppBroken: sentence !== '' }
}

/** Empty if no Node is visible. */
function nodesText(session: Session): string {
  const all = readinessOf(session)
  const ready = all.filter((status) => status === 'True').length
  return all.length > 0 ? `Nodes ready: ${ready} of ${all.length}.` : ''
}

function healthyText(lab: LabState): string {
  const workers = lab.machines.filter(({ role }) => role === 'worker').length
  const isHosted = lab.machines.some((one) => one.processes.length > 0 && isHostedMaster(one))
  const leader = isHosted ? undefined : quorumOf(lab).leader
  const ready = workers === 0 ? 'No workers.' : `Workers ready: ${workers} of ${workers}.`
  return `All machines are healthy. ${leader ? `etcd leader: ${leader.machine}. ` : ''}${ready}`
}

/** Empty unless visits fail or are slow. */
function visitsText({ traffic = [] }: LabState): string {
  const how = traffic.some(({ ended }) => ended.failed > 0)
    ? 'failed'
    : traffic.some(({ recent, waiting }) => waiting || slowTimeOf(recent)) && 'been slow'
  return how ? `Requests to the app have ${how} in the last ${recentSeconds} s.` : ''
}

/** Empty if there is no bottleneck. */
function bottleneckText(
  { bottlenecks = [], time }: LabState,
  diagnosis: Diagnosis,
  autoscalers: readonly HorizontalPodAutoscaler[],
): string {
  const [first, ...others] = bottlenecks
  if (!first) return ''
  const names =
    others.length > 2
      ? `${others.length} other workloads`
      : formatList(others.map(({ name }) => name))
  const autoscaler = autoscalers.find(
    ({ metadata, spec: { scaleTargetRef: target } }) =>
      first.workload === `${target.kind} ${metadata.namespace}/${target.name}`,
  )
  const entry = autoscaler && entryFor(diagnosis, autoscaler)
  // One that only waits for a measurement scales before it updates its conditions.
  const stalled = entry?.state === 'stuck' && entry
  return [
    first.text,
    others[0] && `Requests to ${names} also wait.`,
    stalled && longText(stalled, time),
  ]
    .filter(Boolean)
    .join(' ')
}
