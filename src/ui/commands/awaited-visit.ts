// Starts the visitors of an app that has just been applied, as soon as their visits can succeed.

import { splitKey } from '#engine/api/object'
import { serviceUrl } from '#engine/lab/entrances/entrances'
import { SECOND } from '../base/time'
import { diagnosisOf, entryFor } from '../kinds/cluster/diagnosis'
import { supports } from '../session/capabilities'
import type { Session } from '../session/owners/session'
import { perSession } from '../session/owners/stores'
import { waitFor } from '../session/sources/wait-for'
import { isLessonRun } from '../session/teaching/lesson-run'
import { workshopProgressOf } from '../session/teaching/open-workshop'
import { editorLinkOf } from '../session/work/editor-link'
import { virtualWait } from './virtual-wait'
import {
  DEFAULT_VISIT,
  openEntrances,
  shownStream,
  startVisitors,
  targetOf,
  visitorChoiceStore,
} from './visitors'

interface AwaitedVisit {
  /** 0 only cancels an earlier call. */
  readonly perSecond: number
  /** The keys of the app's Services. Undefined if the cluster has no other app. */
  readonly services?: readonly string[]
}

const latestOf = perSession((): { visit?: AwaitedVisit } => ({}))

/** A later call cancels this one, and so does a stream that the user starts or stops. */
export async function visitWhenReady(session: Session, visit: AwaitedVisit): Promise<void> {
  if (!supports(session, 'traffic') || isLessonRun(session) || workshopProgressOf(session.page))
    return
  const { lab, ended } = session
  const store = visitorChoiceStore(session)
  const url = shownStream(session)?.url
  latestOf(session).visit = visit
  store.setState({ awaitedRate: visit.perSecond || undefined })
  const isLatest = () => !ended.aborted && latestOf(session).visit === visit
  const rate = () => isLatest() && shownStream(session)?.url === url && store.getState().awaitedRate
  while (rate()) {
    await waitFor([lab], () => !rate() || workingTarget(session, visit), ended)
    // kube-proxy needs a moment to learn the endpoints.
    if (rate()) await virtualWait(session, SECOND, ended)
    const [perSecond, target] = [rate(), workingTarget(session, visit)]
    if (perSecond && target)
      await startVisitors(session, { ...DEFAULT_VISIT, ...target, perSecond }, true)
  }
  if (isLatest()) store.setState({ awaitedRate: undefined })
}

/** Returns the app's main entrance. Undefined unless it works, and no Service that it may call is starting. */
function workingTarget(session: Session, { services }: AwaitedVisit) {
  const entrance = openEntrances(session).find(
    ({ service = '' }) => services?.includes(service) ?? true,
  )
  const key = entrance?.service ?? services?.[0] ?? ''
  const service = session.cluster.services.get(key)
  const diagnosis = diagnosisOf(session).get()
  if (!service || entryFor(diagnosis, service)?.state !== 'ok') return undefined
  const isBlocked = diagnosis?.entries.some(({ type, state }) =>
    state === 'waiting'
      ? type === 'service' || type === 'route'
      : state === 'stuck' && type === 'route' && entrance && entrance.key !== key,
  )
  if (isBlocked || editorLinkOf(session).applying.get()[0]) return undefined
  const { namespace, name } = splitKey(key)
  return entrance
    ? targetOf(session, entrance)
    : { from: 'outside', url: serviceUrl(service, `${name}.${namespace}`) }
}
