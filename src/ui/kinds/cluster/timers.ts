import type { Deadline } from '#engine/api/deadline'
import type { Node } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { entryOf, machineId } from '#engine/lab/diagnosis/diagnosis'
import { quorumOf } from '#engine/lab/quorum'
import type { LabState } from '#engine/lab/state'
import { SECOND } from '../../base/time'
import { partsOfPath, pathOfSubject } from '../../session/objects/object-path'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive, deriveAsIs } from '../../session/sources/derive'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { viewStore } from '../../session/view/view-settings'
import type { LabTimer } from '../kind'
import { isSystemNamespace } from '../objects/system-namespaces'
import { backOffsOf } from '../pod/back-offs'
import { offMachinesOf } from '../pod/off'
import { podTimers, pullTimers } from '../pod/timers'
import { deadlineTimer, declaredEvictions, isSupported } from './deadlines'
import { diagnosisOf } from './diagnosis'
import { lazyKinds } from './lazy-kinds'
import { lazyStorage } from './lazy-storage'
import { viewsOf } from './views'

function postpone(timer: LabTimer, to: number): LabTimer {
  return { ...timer, endMicros: to, latestMicros: Math.max(timer.latestMicros, to + SECOND) }
}

const isManagerTakeover = (deadline: Deadline): boolean =>
  deadline.type === 'leaseExpiry' && deadline.lease === 'kube-controller-manager'

/** Whether a timer concerns an object in a system namespace, which the stage doesn't show. */
function isHidden(page: Page, { subject }: LabTimer): boolean {
  const path = pathOfSubject(subject)
  const namespace = path && partsOfPath(path)?.namespace
  return isSystemNamespace(namespace) && !viewStore(page).getState().showSystem
}

/** The session's pending timers, earliest first. Empty while the page hides explanations. */
export const timersOf = perSession(openTimers)

/** Collects the timers that each object's Kind defines. Empty until the kinds have loaded. */
function timersOfAll(objects: readonly KubeObject[], state: LabState): readonly LabTimer[] {
  const kinds = objects.length > 0 ? lazyKinds.get() : undefined
  if (!kinds) return []
  return objects.flatMap((object) => kinds.kindOf(object).timers?.(object, state) ?? [])
}

function openTimers(session: Session): Derived<readonly LabTimer[]> {
  const { page, cluster, lab } = session
  const views = viewsOf(session)
  const { pods, nodes, deployments, jobs, cronJobs } = cluster
  const epochMs = () => lab.get()?.epochMs ?? 0
  const backOffs = backOffsOf(session)
  const offMachines = offMachinesOf(session)
  const hasKubelet = ({ subject }: LabTimer) =>
    !offMachines.get().includes(pods.get(subject.key)?.spec?.nodeName ?? '')
  const podTimerSource = derive([pods, nodes, backOffs, offMachines], () => {
    if (!lab.get()) return []
    const nodeReady = views.nodeReady.get()
    const timers = podTimers(pods.all(), { epochMs: epochMs(), nodeReady })
    return [...timers, ...backOffs.get()].filter(hasKubelet)
  })
  const diagnosis = diagnosisOf(session)
  const publishedDeadlines = deriveAsIs([lab], () => lab.get()?.deadlines)
  const deadlineTimers = derive([publishedDeadlines, pods, nodes, diagnosis], () => {
    const entryOn = ({ machine }: Deadline) => entryOf(diagnosis.get(), machineId(machine))
    const podsOn = ({ metadata }: Node) => views.podsByNode.get().get(metadata.name) ?? []
    const deadlines = lab.get()?.isInferred
      ? nodes.all().flatMap((node) => declaredEvictions(node, podsOn(node), epochMs()))
      : (publishedDeadlines.get() ?? [])
    return deadlines
      .filter((deadline) => isSupported(deadline, nodes.get(deadline.machine), entryOn(deadline)))
      .flatMap((deadline) => deadlineTimer(deadline, pods) ?? [])
  })
  const jobTimerSource = derive([jobs, lazyKinds], () => {
    const state = lab.get()
    return state ? timersOfAll(jobs.all(), state) : []
  })
  const detachTimers = lazyStorage<readonly LabTimer[]>(session, [], (kinds) =>
    kinds.detachTimersOf(session),
  )
  /**
   * Returns the timers that controllers act on. None of them expires before a controller manager is
   * active.
   */
  const controllerTimers = (state: LabState): LabTimer[] => {
    const from = state.deadlines?.find(isManagerTakeover)?.at ?? 0
    const timers = [
      ...jobTimerSource.get(),
      ...detachTimers.get(),
      ...timersOfAll(deployments.all(), state),
      ...timersOfAll(cronJobs.all(), state),
      ...timersOfAll(state.rescales ? cluster.horizontalPodAutoscalers.all() : [], state),
    ]
    return [
      ...deadlineTimers.get(),
      ...timers.map((timer) => (timer.endMicros < from ? postpone(timer, from) : timer)),
    ]
  }
  /** Returns the timers that follow from objects' own fields, whatever the components' flags are. */
  const declaredTimers = (state: LabState): LabTimer[] => [
    ...deadlineTimers.get(),
    ...jobTimerSource.get(),
    ...timersOfAll(deployments.all(), state),
    // Without `timeZone`, a schedule is in the controller manager's time zone.
    ...timersOfAll(
      cronJobs.all().filter(({ spec }) => spec?.timeZone),
      state,
    ),
  ]
  const sources = [
    podTimerSource,
    deadlineTimers,
    jobTimerSource,
    detachTimers,
    deployments,
    cronJobs,
    lazyKinds,
    lab,
    spoilersStore(page),
  ]
  return derive(sources, () => {
    const state = lab.get()
    if (!state || hidesExplanations(spoilersOf(page))) return []
    return [
      ...podTimerSource.get(),
      ...pullTimers(state, views.podsByNode.get()),
      // Without an etcd quorum, controllers can't write anything. Only the kubelets' timers keep
      // running.
      ...(!state.isInferred && quorumOf(state).holds ? controllerTimers(state) : []),
      ...(state.isInferred ? declaredTimers(state) : []),
    ]
      .filter((timer) => timer.latestMicros > state.time && !isHidden(page, timer))
      .sort((a, b) => a.endMicros - b.endMicros || (a.id < b.id ? -1 : 1))
  })
}
