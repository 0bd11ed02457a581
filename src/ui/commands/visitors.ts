// Starts, changes and stops the traffic stream that the Visitors card shows.
import { Users } from 'lucide-react'
import { splitKey } from '../../api/object'
import type { TrafficState } from '../../lab/state'
import { isEmbedded } from '../base/embedded'
import type { MenuGroups } from '../base/menu-button'
import { sessionStore } from '../base/stores'
import { addressText, linkedUrls, serviceUrl, visitorsOf } from '../kinds/visitors'
import type { Session } from '../session/session'
import type { ObjectAction, PageAction } from './action'
import { openConnectionTest, stopTraffic } from './connection-test'
import { runLab } from './lab'

type Visit = Pick<TrafficState, 'name' | 'from' | 'url' | 'perSecond'>

/**
 * The name is the lab's default, so that Keep sending replaces this stream. The rate is low enough
 * not to trigger an autoscaler.
 */
const DEFAULT_VISIT = { name: 'traffic', from: 'internet', perSecond: 5 }
const MENU_RATES = [1, 5, 20, 50, 200]
const MENU_URLS_MAX = 8

interface VisitorChoice {
  /** The name of the stream to show. Undefined for the oldest. */
  readonly shown?: string
  /** The streams that the card has stopped, latest first, with the entrances that existed then. */
  readonly stopped: readonly (Visit & { readonly entrances: string })[]
}

export const useVisitorChoice = sessionStore<VisitorChoice>(() => ({ stopped: [] }))

const publicEntrances = (session: Session) =>
  visitorsOf(session)
    .get()
    ?.entrances.filter(({ urls }) => urls.length > 0) ?? []
const entranceIds = (session: Session) =>
  publicEntrances(session)
    .map(({ id }) => id)
    .join()

/** Returns the stream that the card shows. Undefined if none runs. */
export function shownStream({ lab }: Session): TrafficState | undefined {
  const streams = lab.get()?.traffic
  return streams?.find(({ name }) => name === useVisitorChoice.getState().shown) ?? streams?.[0]
}

/** Returns the stopped streams that a lesson or command began. A lesson's goals may need them. */
function resumableStreams({ lab }: Session): readonly Visit[] {
  const taken = [DEFAULT_VISIT, ...(lab.get()?.traffic ?? [])].map(({ name }) => name)
  return useVisitorChoice.getState().stopped.filter(({ name }) => !taken.includes(name))
}

/** Returns the stream that Start begins. Undefined if nothing can be reached from outside. */
export function nextVisit(session: Session): Visit | undefined {
  const url = publicEntrances(session)[0]?.urls[0]
  if (url === undefined) return undefined
  const [last] = useVisitorChoice.getState().stopped
  const isCurrent = last?.from === 'internet' && last.entrances === entranceIds(session)
  return resumableStreams(session)[0] ?? (isCurrent ? last : { ...DEFAULT_VISIT, url })
}

/** Starts the visitors, or changes the running ones. Does nothing if there is no URL. */
export async function startVisitors(session: Session, change: Partial<Visit> = {}): Promise<void> {
  const current = shownStream(session) ?? nextVisit(session)
  const { from, url, perSecond } = { ...DEFAULT_VISIT, ...current, ...change }
  if (url === undefined) return
  // Another URL never replaces a lesson's stream.
  const name = change.name ?? (current?.url === url ? current : DEFAULT_VISIT).name
  useVisitorChoice.setState({ shown: name })
  await runLab(session, [{ type: 'startTraffic', name, from, url, perSecond }])
}

export async function stopVisitors(session: Session): Promise<void> {
  const visit = shownStream(session)
  if (!visit) return
  const others = useVisitorChoice.getState().stopped.filter(({ name }) => name !== visit.name)
  useVisitorChoice.setState({ stopped: [{ ...visit, entrances: entranceIds(session) }, ...others] })
  await stopTraffic(session, visit.name)
}

/** The palette's action that starts or stops the visitors. */
export function toggleVisitorsAction(session: Session): Omit<PageAction, 'group'> {
  const isRunning = shownStream(session) !== undefined
  return {
    id: 'visitors',
    needs: 'traffic',
    label: isRunning ? 'Stop visitors' : 'Start visitors',
    keywords: 'traffic requests load',
    disabled: isRunning || nextVisit(session) ? undefined : 'Nothing is exposed',
    run: () => void (isRunning ? stopVisitors : startVisitors)(session),
  }
}

/**
 * The action that sends a stream to a Service, Ingress or Gateway, given its subject's key. A Service
 * that isn't exposed gets its requests from a shell on a worker.
 */
export function sendVisitorsAction(session: Session, key: string): ObjectAction {
  const publicUrl = publicEntrances(session).find((entrance) => entrance.key === key)?.urls[0]
  const service = publicUrl ? undefined : session.cluster.services.get(key)
  const { namespace, name } = splitKey(key)
  const url = service ? serviceUrl(service, `${name}.${namespace}`) : publicUrl
  const from = service ? 'outside' : 'internet'
  return {
    id: 'send-visitors',
    needs: 'traffic',
    label: service ? 'Keep sending from inside' : 'Send visitors',
    icon: Users,
    section: 'pod',
    common: true,
    disabled: url ? undefined : service ? 'No TCP port' : 'No address',
    run: () => void startVisitors(session, { ...DEFAULT_VISIT, from, url }),
  }
}

/** The card's menu: addresses, including the links of the latest response, rates and other streams. */
export function visitorsMenu(session: Session): MenuGroups {
  const stream = shownStream(session)
  const visit = stream ?? nextVisit(session)
  if (!visit) return []
  const exposed = publicEntrances(session).flatMap(({ urls }) => urls)
  const urls = new Set([visit.url, ...linkedUrls(visit.url, stream?.lastBody ?? ''), ...exposed])
  urls.delete(`${visit.url}/`)
  const choice = (label: string, pressed: boolean, change: Partial<Visit>) => ({
    id: label,
    label,
    pressed,
    run: () => void (pressed && stream ? undefined : startVisitors(session, change)),
  })
  const others = session.lab.get()?.traffic?.filter((other) => other !== stream) ?? []
  return [
    [...urls].slice(0, MENU_URLS_MAX).map((url) => {
      const from = exposed.includes(url) ? 'internet' : visit.from
      return choice(addressText(url), url === visit.url, { from, url })
    }),
    MENU_RATES.map((perSecond) =>
      choice(`${perSecond} per second`, perSecond === visit.perSecond, { perSecond }),
    ),
    others.map(({ name, url }) => ({
      id: `stream ${name}`,
      label: `Show ${name} (${addressText(url)})`,
      run: () => useVisitorChoice.setState({ shown: name }),
    })),
    resumableStreams(session).map((one) => ({
      id: `resume ${one.name}`,
      label: `Start ${one.name} (${addressText(one.url)})`,
      run: () => void startVisitors(session, one),
    })),
    isEmbedded
      ? []
      : [
          {
            id: 'details',
            label: 'Details and other addresses…',
            run: () => openConnectionTest({ from: visit.from, to: addressText(visit.url) }),
          },
        ],
  ]
}
