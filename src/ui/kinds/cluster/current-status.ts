// Gathers the facts about a session's cluster, and summarizes its health.

import { serviceSelects, usesSelector } from '../../../api/machinery/service-selector'
import { keyOf } from '../../../api/object'
import { NODES, PODS } from '../../../api/resources'
import { type Bottleneck, recentSeconds } from '../../../lab/state'
import { formatList } from '../../base/words'
import { supports } from '../../session/capabilities'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { pressureOf } from '../load/pressure'
import { isSystemNamespace } from '../objects/system-namespaces'
import { podTroubles } from '../pod/pod-troubles'
import { downText, slowTimeOf } from '../traffic/traffic'
import { reportedStatus } from './reported-status'
import { type ClusterStatus, clusterStatus, clusterSymptoms, withPodTroubles } from './status'
import { nextEviction, timersOf } from './timers'
import { viewsOf } from './views'
import { gapOf } from './visibility'

export interface CurrentStatus extends ClusterStatus {
  /** Whether a pod, a Service or a visit is failing or slow, whatever the machines do. */
  readonly isAppBroken?: boolean
  /** Whether the sentence names a bottleneck. */
  readonly hasBottleneck?: boolean
}

const VISITS_FAILED = `Requests to the app have failed in the last ${recentSeconds} s.`
const VISITS_SLOW = `Requests to the app have been slow in the last ${recentSeconds} s.`
const CALM: ClusterStatus = { tone: 'calm', sentence: '' }

/** The cluster's health, without what the page hides from a learner. */
export const statusOf = perSession((session) => {
  const { page, api, lab, cluster, loadingStatus } = session
  const { nodeReady } = viewsOf(session)
  const pods = podTroubles(cluster.pods)
  const service = serviceWithoutPods(session)
  const pressured = derive([cluster.nodes], () =>
    cluster.nodes.all().flatMap((node) => (pressureOf(node) ? [node.metadata.name] : [])),
  )
  const eviction = derive([timersOf(session), cluster.pods, cluster.jobs], () =>
    nextEviction(session),
  )
  const sources = [api, lab, nodeReady, pressured, pods, service, eviction, cluster.access]
  return derive([...sources, spoilersStore(page), loadingStatus ?? lab], (): CurrentStatus => {
    const loading = loadingStatus?.get()
    if (loading) return { tone: 'starting', sentence: loading }
    const explains = !hidesExplanations(spoilersOf(page))
    const simulated = explains ? clusterStatus : clusterSymptoms
    const machines = (supports(session, 'xray') ? simulated : reportedStatus)({
      health: api.get(),
      lab: lab.get(),
      nodeReady: nodeReady.get(),
      eviction: eviction.get(),
      pressured: pressured.get(),
    })
    if (machines.tone === 'silent' || machines.tone === 'starting') return machines
    const { traffic = [], bottlenecks = [], servicesDown } = lab.get() ?? {}
    const visits = traffic.some(({ ended }) => ended.failed > 0)
      ? VISITS_FAILED
      : traffic.some(({ recent, waiting }) => waiting || slowTimeOf(recent)) && VISITS_SLOW
    const down = servicesDown && `${downText(servicesDown)}.`
    const bottleneck = explains ? bottleneckText(bottlenecks) : ''
    const troubles = withPodTroubles(CALM, pods.get().counts, explains).sentence
    const app =
      `${bottleneck} ${troubles}`.trim() || (explains && (service.get() || visits || down))
    const gaps = [gapOf(session, NODES), gapOf(session, PODS)]
    const parts = [!(app && machines.tone === 'calm') && machines.sentence, app, ...gaps]
    const sentence = parts.filter(Boolean).join(' ')
    const tone = app ? 'degraded' : machines.tone
    return { tone, sentence, isAppBroken: Boolean(app), hasBottleneck: bottleneck !== '' }
  })
})

/** Empty if there is no bottleneck. */
function bottleneckText([first, ...others]: readonly Bottleneck[]): string {
  if (!first || !others[0]) return first?.text ?? ''
  const names =
    others.length > 2
      ? `${others.length} other workloads`
      : formatList(others.map(({ name }) => name))
  return `${first.text} Requests to ${names} also wait.`
}

/** Names the first of the user's Services whose selector matches no pod. Undefined if there is none. */
function serviceWithoutPods(session: Session) {
  const { services, pods, access } = session.cluster
  const { endpoints } = viewsOf(session)
  return derive([services, endpoints, pods, access], () => {
    const found = services.all().find((service) => {
      if (!usesSelector(service) || isSystemNamespace(service.metadata.namespace)) return false
      const isEmpty = endpoints.get().get(keyOf(service))?.length === 0
      return isEmpty && !pods.all().some((pod) => serviceSelects(service, pod.metadata))
    })
    if (!found || gapOf(session, PODS)) return undefined
    return `Service ${found.metadata.name} selects no pods, so requests to it fail.`
  })
}
