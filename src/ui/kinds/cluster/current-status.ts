// The status line of a session's cluster.

import { NODES, PODS } from '#engine/api/resources'
import { alarmTexts, appAlarms } from '#engine/lab/diagnosis/alarms'
import { traitsOf } from '#engine/lab/diagnosis/causes'
import type { Diagnosis, Entry } from '#engine/lab/diagnosis/diagnosis'
import { longText } from '#engine/lab/diagnosis/text'
import { fitLine } from '#engine/lab/explanations/result'
import { actsAsWorker, onlyNodeOf } from '#engine/lab/machine-roles'
import { quorumOf } from '#engine/lab/quorum'
import { type LabState, recentSeconds } from '#engine/lab/state'
import { clockText } from '../../base/time'
import { supports } from '../../session/capabilities'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { isHostedMaster } from '../machine/state'
import { NODE_HIDDEN } from '../pod/state'
import { slowTimeOf } from '../traffic/traffic'
import { diagnosisOf } from './diagnosis'
import { labFaults } from './lab-faults'
import { podSymptoms } from './symptoms'
import { viewsOf } from './views'
import { blindSpotOf } from './visibility'

export interface CurrentStatus {
  /** `silent` means that the API server doesn't respond. */
  readonly tone: 'calm' | 'starting' | 'degraded' | 'silent'
  /** The most serious first. */
  readonly statements: readonly string[]
  /** Those of them that name a fault which the user has set, or since when the API is silent. */
  readonly settings?: readonly string[]
  /** Whether a part of the app is stuck, or visits fail or are slow, whatever the machines do. */
  readonly isAppBroken?: boolean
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
      return { tone: 'starting', statements: [loading || (isSimulated ? STARTING : 'Connecting…')] }
    }
    if (health.state === 'forbidden') {
      const why = found
        ? ', because the ClusterRoleBinding kubeadm:cluster-admins no longer applies'
        : ''
      return { tone: 'silent', statements: [`The administrator is forbidden${why}.`] }
    }
    if (health.state === 'silent') {
      const what = isSimulated ? "The API server hasn't responded" : 'The page has had no updates'
      const silence = `${what} since ${clockText(health.since, 0)}.`
      const status = found && isSimulated && diagnosedStatus(session, found, silence)
      return { statements: [silence], ...(status || undefined), tone: 'silent' }
    }
    const status = found ? diagnosedStatus(session, found) : symptomsOf(session)
    const isCounted = !found || !isSimulated
    const count = isCounted ? nodesText(session) : status.tone === 'calm' && healthyText(state)
    const parts = [
      count,
      ...status.statements,
      blindSpotOf(session, NODES),
      blindSpotOf(session, PODS),
    ]
    return { ...status, statements: parts.flatMap((part) => part || []) }
  })
})

/** Returns as much of a status as one line holds. */
export function statusText({ statements }: CurrentStatus): string {
  const { text, detail } = fitLine(statements)
  return `${text} ${detail}`.trim()
}

/** It has no statements if nothing is wrong. `silence` says since when the API doesn't respond. */
function diagnosedStatus(session: Session, diagnosis: Diagnosis, silence = ''): CurrentStatus {
  const lab = session.lab.get()!
  const settings = [...labFaults(lab), silence].filter(Boolean)
  const remarks = diagnosis.entries.filter(
    ({ state, cause }) => state === 'ok' && traitsOf(cause).isInStatus,
  )
  const textsOf = (entries: readonly Entry[]) => entries.map((entry) => longText(entry, lab.time))
  const overloads = textsOf(remarks.filter(({ type }) => type !== 'machine'))
  const visits = overloads[0] ? '' : visitsText(lab)
  const alarms = alarmTexts(diagnosis.entries, lab.time)
  const statements = [
    ...alarms,
    ...overloads,
    ...textsOf(remarks.filter(({ type }) => type === 'machine')),
    ...settings,
    visits,
  ].filter(Boolean)
  const isStuck = appAlarms(diagnosis.entries)[0]?.state === 'stuck'
  const isAppBroken = isStuck || overloads.length > 0 || visits !== ''
  return { tone: statements[0] ? 'degraded' : 'calm', statements, settings, isAppBroken }
}

function readinessOf(session: Session): readonly string[] {
  return Object.values(viewsOf(session).nodeReady.get()).filter((one) => one !== NODE_HIDDEN)
}

/** Only what kubectl would show, for as long as the page has no diagnosis. */
function symptomsOf(session: Session): CurrentStatus {
  const sentence = podSymptoms(session.cluster.pods.all())
  const isCalm = sentence === '' && readinessOf(session).every((status) => status === 'True')
  return {
    tone: isCalm ? 'calm' : 'degraded',
    statements: [sentence],
    isAppBroken: sentence !== '',
  }
}

/** Empty if no Node is visible. */
function nodesText(session: Session): string {
  const all = readinessOf(session)
  const ready = all.filter((status) => status === 'True').length
  return all.length > 0 ? `Nodes ready: ${ready} of ${all.length}.` : ''
}

function healthyText(lab: LabState): string {
  const onlyNode = onlyNodeOf(lab.machines)
  if (onlyNode) return `${onlyNode.id} is healthy. It is both the master and the only worker.`
  const workers = lab.machines.filter(actsAsWorker).length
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
