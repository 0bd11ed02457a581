// The entrances that the stage offers to visitors, and the summary of their requests.

import { serviceSelects } from '#engine/api/networking/service-selector'
import { keyOf } from '#engine/api/object'
import { anyWorker, slowVisitSeconds } from '#engine/lab/commands/commands'
import type { Entrance } from '#engine/lab/entrances/entrances'
import { findEntrances, isOpen, originOf } from '#engine/lab/entrances/entrances'
import { isSideTool } from '#engine/lab/entrances/side-tools'
import { actsAsWorker, onlyNodeOf } from '#engine/lab/machine-roles'
import type { LabState } from '#engine/lab/state'
import { type MachineState, recentSeconds, type TrafficState } from '#engine/lab/state'
import { supports } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { isLessonRun } from '../../session/teaching/lesson-run'
import { diagnosisOf, isServiceDown } from '../cluster/diagnosis'
import { viewsOf } from '../cluster/views'
import { responseTimeText, slowTimeOf } from './traffic'

export interface Visitors {
  /** The app's main entrance comes first. Empty if a stream runs, but reaches nothing. */
  readonly entrances: readonly Entrance[]
}

/** The stage's visitors. Undefined if no Service serves HTTP or is exposed, and no stream runs. */
export const visitorsOf = perSession((session): Derived<Visitors | undefined> => {
  if (!supports(session, 'traffic')) return derive([], () => undefined)
  const { lab, cluster } = session
  const network = derive([lab], () => {
    const { traffic = [], requests = [] } = lab.get() ?? {}
    const streamed = requests
      .filter(({ route }) => traffic.some(({ name }) => name === route.stream))
      .map(({ route }) => route.service)
    const nodes = nodeMachines(session)
    const isLesson = isLessonRun(session)
    const nodeHost = isLesson
      ? (nodes.find(({ power }) => power === 'on') ?? nodes[0])?.ip
      : (onlyNodeOf(nodes)?.ip ?? anyWorker)
    const hasStreams = traffic.length > 0
    const isPinned = hasStreams && !traffic.some(({ url }) => isAtAnyWorker(url))
    return { nodeHost, isLesson, isPinned, hasStreams, streamed: [...new Set(streamed)] }
  })
  return derive(
    [network, cluster.services, cluster.deployments, viewsOf(session).entryPoints],
    () => {
      const { nodeHost, isLesson, isPinned, hasStreams, streamed } = network.get()
      const entryPoints = [...viewsOf(session).entryPoints.get().values()]
      const all = findEntrances({ ...cluster, entryPoints }, { nodeHost, isRanked: !isLesson })
      const entrances = all.flatMap((entrance, index) => {
        const isUsable = isLesson ? entrance.from === 'internet' : isOpen(entrance, index, cluster)
        const isBalanced = isAtAnyWorker(entrance.urls[0]) && !isPinned
        if (isUsable) return { ...entrance, isBalanced }
        return streamed.includes(entrance.key) ? { ...entrance, urls: [] } : []
      })
      return entrances.length > 0 || hasStreams ? { entrances } : undefined
    },
  )
})

/** The `namespace/name` of each of the app's Services that is down. Undefined if there is none. */
export const servicesDownOf = perSession((session) => {
  const { services, pods } = session.cluster
  const diagnosis = diagnosisOf(session)
  return derive<readonly string[] | undefined>([diagnosis, services], (before) => {
    const down = services.all().filter((service) => {
      if (!isServiceDown(diagnosis.get(), service, before?.includes(keyOf(service)))) return false
      const pod = pods.all().find(({ metadata }) => serviceSelects(service, metadata))
      const images = pod?.spec.containers.map(({ image = '' }) => image) ?? []
      return !isSideTool(service.metadata.name, images)
    })
    return down.length > 0 ? down.map(keyOf) : undefined
  })
})

/** Returns the keys of the Services that a stream's visits reach first. */
export function enteredServices(lab: LabState | undefined, stream: string): readonly string[] {
  const routes = lab?.requests?.map(({ route }) => route) ?? []
  const gates = routes.flatMap((route) => (route.stream === stream && route.gate) || [])
  const first = routes.filter(
    (route) => route.stream === stream || gates.includes(route.gate ?? ''),
  )
  return [...new Set(first.flatMap(({ service }) => service ?? []))].sort()
}

/** The machines whose node ports visitors use: the workers, or else the masters. */
export function nodeMachines({ lab }: Session): readonly MachineState[] {
  const { machines = [] } = lab.get() ?? {}
  const workers = machines.filter(actsAsWorker)
  return workers.length > 0 ? workers : machines.filter(({ role }) => role === 'master')
}

export function useVisitors(): Visitors | undefined {
  return useValue(visitorsOf(useSession()))
}

/** Whether a URL leads to a node port of any worker that responds. */
export const isAtAnyWorker = (url = ''): boolean => url.includes(`//${anyWorker}:`)

export const addressText = (url: string): string => url.replace(/^http:\/\//, '')

/** Returns the URLs of a site's home page, and of the absolute paths that a response links to. */
export function linkedUrls(url: string, body: string): readonly string[] {
  const origin = originOf(url)
  const paths = [...body.matchAll(/<a\s[^>]*href=["'](\/(?!\/)[^"'#\s]*)/g)].map(([, path]) => path)
  return origin ? ['/', ...paths].map((path) => origin + path) : []
}

interface VisitSummary {
  /** `rejected` means that every request got a response, but some had a 4xx status. */
  readonly state: 'waiting' | 'ok' | 'partial' | 'slow' | 'rejected' | 'failing'
  readonly share: string
  readonly detail: string
}

/** Rounds the share of the visits that fail to a simple fraction, which changes less often than a percentage. */
function failureShare(share: number): string {
  if (share === 1) return 'All fail'
  if (share > 0.8) return 'Most fail'
  return share > 0.58 ? '2 in 3 fail' : `1 in ${Math.round(1 / share)} fails`
}

/** Summarizes a stream's last seconds. A 404 is a response, but not a success for a visitor. */
export function visitSummary(
  { ended, recent, waiting }: Pick<TrafficState, 'ended' | 'recent' | 'waiting'>,
  isPartlyDown = false,
): VisitSummary {
  const { answered, failed, statuses } = ended
  const { latency } = recent
  const slowTime = slowTimeOf(recent)
  if (waiting && failed === 0)
    return {
      state: 'slow',
      share: `Slow: ${slowTime ?? `> ${slowVisitSeconds} s`}`,
      detail: `${waiting} waiting`,
    }
  if (answered + failed === 0) return { state: 'waiting', share: 'Waiting…', detail: '' }
  const rejections = Object.entries(statuses).filter(([status]) => status.startsWith('4'))
  const succeeded = rejections.reduce((rest, [, count]) => rest - count, answered)
  const share = failureShare(1 - succeeded / (answered + failed))
  if (failed > 0)
    return { state: 'failing', share, detail: `${failed} failed in ${recentSeconds} s` }
  if (rejections[0]) return { state: 'rejected', share, detail: `Status ${rejections[0][0]}` }
  if (slowTime) return { state: 'slow', share: `Slow: ${slowTime}`, detail: '95% are faster' }
  if (isPartlyDown) return { state: 'partial', share: 'Partly down', detail: '' }
  const detail = latency ? `in ${responseTimeText(latency.medianMicros)}` : ''
  return { state: 'ok', share: 'All succeed', detail }
}
