// Starts, changes and stops the traffic stream that the Visitors card shows.

import { Users } from 'lucide-react'
import { splitKey } from '#engine/api/object'
import { anyWorker } from '#engine/lab/commands/commands'
import type { Entrance } from '#engine/lab/entrances/entrances'
import { otherUrlsOf, serviceUrl } from '#engine/lab/entrances/entrances'
import type { TrafficState } from '#engine/lab/state'
import type { MenuGroups } from '../base/controls/menu-button'
import { isEmbedded } from '../base/modes/embedded'
import { SECOND } from '../base/time'
import { formatCount } from '../base/words'
import { newMainEntrance } from '../kinds/traffic/new-main-entrance'
import {
  addressText,
  isAtAnyWorker,
  linkedUrls,
  nodeMachines,
  visitorsOf,
} from '../kinds/traffic/visitors'
import type { Session } from '../session/owners/session'
import { sessionStore } from '../session/owners/stores'
import { waitFor } from '../session/sources/wait-for'
import { isLessonRun } from '../session/teaching/lesson-run'
import { workshopProgressOf } from '../session/teaching/open-workshop'
import type { ObjectAction, PageAction } from './action'
import { browserAction } from './browser/browser-action'
import { openConnectionTest, stopTraffic, visitTimeoutOf } from './connection-test'
import { runLab } from './lab'
import { notifyDone } from './undo-history'
import { virtualWait } from './virtual-wait'

type Visit = Pick<
  TrafficState,
  'name' | 'from' | 'url' | 'otherUrls' | 'perSecond' | 'timeoutSeconds'
>
type Target = Pick<Visit, 'from' | 'url' | 'otherUrls'>

/**
 * The name is the lab's default, so that Keep sending replaces this stream. The rate is low enough
 * not to trigger an autoscaler.
 */
export const DEFAULT_VISIT = { name: 'traffic', from: 'internet', perSecond: 5 }
const MENU_URLS_MAX = 8
const MENU_MACHINES_MAX = 12

interface VisitorChoice {
  /** The name of the stream to show. Undefined for the oldest. */
  readonly shown?: string
  /** The streams that the card has stopped, latest first, with the entrances that existed then. */
  readonly stopped: readonly (Visit & { readonly entrances: string })[]
  /** The rate at which the visitors will start once their app works. Undefined unless they wait. */
  readonly awaitedRate?: number | undefined
  /** The address that the user chose. Undefined if the page chose the latest one. */
  readonly chosenUrl?: string | undefined
  /** True while the demo is being removed. No stream starts then, because it might go there. */
  readonly isHeld?: boolean
}

export const visitorChoiceStore = sessionStore<VisitorChoice>(() => ({ stopped: [] }))

export const openEntrances = (session: Session) =>
  visitorsOf(session)
    .get()
    ?.entrances.filter(({ urls }) => urls.length > 0) ?? []
const entranceIds = (session: Session) =>
  openEntrances(session)
    .map(({ id, urls }) => `${id} ${urls[0]}`)
    .join()

/** A visit to an entrance. A lesson's goals count single requests, so its visitors send only one. */
export function targetOf(session: Session, entrance: Entrance): Target {
  const {
    from,
    urls: [url = ''],
  } = entrance
  if (isLessonRun(session)) return { from, url, otherUrls: [] }
  return { from, url, otherUrls: otherUrlsOf(entrance, openEntrances(session), session.cluster) }
}

/** Returns the stream that the card shows. Undefined if none runs. */
export function shownStream(session: Session): TrafficState | undefined {
  const { lab } = session
  const streams = lab.get()?.traffic
  return (
    streams?.find(({ name }) => name === visitorChoiceStore(session).getState().shown) ??
    streams?.[0]
  )
}

/** Returns the stopped streams that a lesson or command began. A lesson's goals may need them. */
function resumableStreams(session: Session): readonly Visit[] {
  const { lab } = session
  const taken = [DEFAULT_VISIT, ...(lab.get()?.traffic ?? [])].map(({ name }) => name)
  return visitorChoiceStore(session)
    .getState()
    .stopped.filter(({ name }) => !taken.includes(name))
}

/** Returns the stream that Start begins. Undefined if there is no entrance. */
export function nextVisit(session: Session): Visit | undefined {
  const [mainEntrance] = openEntrances(session)
  if (!mainEntrance) return undefined
  const { stopped, awaitedRate: perSecond = DEFAULT_VISIT.perSecond } =
    visitorChoiceStore(session).getState()
  const [last] = stopped
  const isCurrent = last?.from === 'internet' && last.entrances === entranceIds(session)
  return (
    resumableStreams(session)[0] ??
    (isCurrent ? last : { ...DEFAULT_VISIT, perSecond, ...targetOf(session, mainEntrance) })
  )
}

/**
 * Starts the visitors, or changes the running ones. Returns their stream's name, unless that failed.
 * `isAutomatic` is true if the page has chosen their address.
 */
export async function startVisitors(
  session: Session,
  change: Partial<Visit> = {},
  isAutomatic = change.url === undefined && !shownStream(session),
): Promise<string | undefined> {
  const current = shownStream(session) ?? nextVisit(session)
  const { from, url, perSecond } = { ...DEFAULT_VISIT, ...current, ...change }
  if (url === undefined || visitorChoiceStore(session).getState().isHeld) return undefined
  // Another URL never replaces a lesson's stream.
  const name = change.name ?? (current?.url === url ? current : DEFAULT_VISIT).name
  const otherUrls = change.otherUrls ?? (current?.url === url ? current.otherUrls : undefined)
  const others = otherUrls?.length ? { otherUrls } : {}
  const continued = [shownStream(session), ...resumableStreams(session)].find(
    (one) => one?.name === name && one.url === url,
  )
  const { timeoutSeconds } = continued ?? visitTimeoutOf(session)
  const timeout = timeoutSeconds ? { timeoutSeconds } : {}
  visitorChoiceStore(session).setState({ shown: name, awaitedRate: undefined })
  if (change.url !== undefined)
    visitorChoiceStore(session).setState({ chosenUrl: isAutomatic ? undefined : url })
  const [result] = await runLab(session, [
    { type: 'startTraffic', name, from, url, ...others, perSecond, ...timeout },
  ])
  if (!result?.ok) return undefined
  if (isAutomatic && name === DEFAULT_VISIT.name) void followMainEntrance(session, url)
  return name
}

/**
 * Moves visitors whose address the page has chosen to a main entrance that appears later, also a broken one.
 * It ends when they stop or get another address.
 */
async function followMainEntrance(session: Session, url: string): Promise<void> {
  const { lab, ended, page } = session
  const choice = visitorChoiceStore(session)
  const before = openEntrances(session)
  const isOver = () =>
    ended.aborted ||
    shownStream(session)?.url !== url ||
    choice.getState().chosenUrl === url ||
    isLessonRun(session) ||
    workshopProgressOf(page) !== undefined
  const currentEntrance = () => {
    const { awaitedRate, isHeld } = choice.getState()
    // Visitors that wait for another app start by themselves.
    if (isOver() || awaitedRate || isHeld) return undefined
    return newMainEntrance(session, url, { before, now: openEntrances(session) })
  }
  await waitFor([lab], () => shownStream(session)?.url === url, ended)
  while (!isOver()) {
    await waitFor([lab], () => isOver() || currentEntrance(), ended)
    // kube-proxy needs a moment to open a node port.
    if (!isOver()) await virtualWait(session, SECOND, ended)
    const entrance = currentEntrance()
    if (entrance) return void startVisitors(session, targetOf(session, entrance), true)
  }
}

/** Changes the shown stream's rate, which keeps its counts, or else starts the visitors at that rate. */
export async function setVisitorRate(session: Session, perSecond: number): Promise<void> {
  const before = shownStream(session)
  const { awaitedRate, isHeld } = visitorChoiceStore(session).getState()
  if (isHeld || (awaitedRate && !before))
    return visitorChoiceStore(session).setState({ awaitedRate: perSecond })
  // A command that changes nothing would replace the stream, and so reset its counts.
  if (before?.perSecond === perSecond) return
  const name = await startVisitors(session, { perSecond })
  if (!name) return
  const undo = async () => {
    const now = shownStream(session)
    if (now?.name !== name) return
    if (!before) await stopVisitors(session)
    else if (now.perSecond !== before.perSecond)
      await startVisitors(session, { perSecond: before.perSecond })
  }
  notifyDone(session, {
    text: `Sending ${formatCount(perSecond, 'request')} per second.`,
    undo: { undoes: before ? `send ${before.perSecond} per second` : 'stop the visitors', undo },
  })
}

export async function stopVisitors(session: Session): Promise<void> {
  const visit = shownStream(session)
  if (!visit) return
  const others = visitorChoiceStore(session)
    .getState()
    .stopped.filter(({ name }) => name !== visit.name)
  visitorChoiceStore(session).setState({
    stopped: [{ ...visit, entrances: entranceIds(session) }, ...others],
    awaitedRate: undefined,
  })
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
    disabled: isRunning || nextVisit(session) ? undefined : 'No Service serves HTTP',
    run: () => void (isRunning ? stopVisitors : startVisitors)(session),
  }
}

/**
 * The action that sends a stream to a Service, Ingress or Gateway, given its subject's key. A Service
 * that isn't exposed gets its requests from a shell on a worker.
 */
export function sendVisitorsAction(session: Session, key: string): ObjectAction {
  const entrance = openEntrances(session).find((one) => one.key === key)
  const service = entrance?.from === 'internet' ? undefined : session.cluster.services.get(key)
  const { namespace, name } = splitKey(key)
  const url = service ? serviceUrl(service, `${name}.${namespace}`) : entrance?.urls[0]
  const target = () => (entrance ? targetOf(session, entrance) : { from: 'outside', url })
  return {
    id: 'send-visitors',
    needs: 'traffic',
    label: service ? 'Keep sending from inside' : 'Send visitors',
    icon: Users,
    section: 'pod',
    common: true,
    disabled: url ? undefined : service ? 'No TCP port' : 'No address',
    run: () => void startVisitors(session, { ...DEFAULT_VISIT, ...target() }),
  }
}

function visitText({ url, otherUrls = [] }: Target): string {
  const others = otherUrls.length > 0 ? ` and ${formatCount(otherUrls.length, 'more path')}` : ''
  return addressText(url) + others
}

/** Returns the visit through each worker's own address, by name. Empty unless it uses a node port. */
function machineTargets(session: Session, targets: readonly Target[], { url }: Target) {
  const machines = nodeMachines(session)
  const atHost = (host: string) => (one: string) => one.replace(anyWorker, host)
  const hosts = [anyWorker, ...machines.map(({ ip }) => ip)]
  const target = targets.find(
    (one) => isAtAnyWorker(one.url) && hosts.some((host) => atHost(host)(one.url) === url),
  )
  if (!target) return []
  return machines.slice(0, MENU_MACHINES_MAX).map(({ id, ip }) => {
    const otherUrls = target.otherUrls?.map(atHost(ip))
    return [id, { ...target, url: atHost(ip)(target.url), otherUrls }] as const
  })
}

/** The card's menu: addresses, including the links of the latest response, and other streams. */
export function visitorsMenu(session: Session): MenuGroups {
  const stream = shownStream(session)
  const visit = stream ?? nextVisit(session)
  if (!visit) return []
  const entrances = openEntrances(session)
  const targets = entrances.map((entrance) => targetOf(session, entrance))
  const atMachines = machineTargets(session, targets, visit)
  const urls = new Set([
    visit.url,
    ...linkedUrls(visit.url, stream?.lastBody ?? ''),
    ...entrances.flatMap((entrance) => entrance.urls),
    ...(visit.otherUrls ?? []),
  ])
  urls.delete(`${visit.url}/`)
  for (const [, { url }] of atMachines) urls.delete(url)
  const choice = (label: string, pressed: boolean, change: Partial<Visit>) => ({
    id: label,
    label,
    pressed,
    run: () => void (pressed && stream ? undefined : startVisitors(session, change)),
  })
  const others = session.lab.get()?.traffic?.filter((other) => other !== stream) ?? []
  return [
    [...urls].slice(0, MENU_URLS_MAX).map((url) => {
      const entrance = entrances.find(({ urls }) => urls.includes(url))
      const { from } = entrance ?? visit
      // A node port doesn't tell which Service it leads to.
      const owner = entrance && entrances[1] && isAtAnyWorker(url) ? `${entrance.key} at ` : ''
      const target = targets.find((one) => one.url === url) ?? { from, url }
      return {
        ...choice(addressText(url), url === visit.url, target),
        label: owner + visitText(target),
      }
    }),
    atMachines.map(([name, target]) =>
      choice(`Only ${name} (${addressText(target.url)})`, target.url === visit.url, target),
    ),
    others.map(({ name, url }) => ({
      id: `stream ${name}`,
      label: `Show ${name} (${addressText(url)})`,
      run: () => visitorChoiceStore(session).setState({ shown: name }),
    })),
    resumableStreams(session).map((one) => ({
      id: `resume ${one.name}`,
      label: `Start ${one.name} (${addressText(one.url)})`,
      run: () => void startVisitors(session, one),
    })),
    isEmbedded
      ? []
      : [
          browserAction(session, visit.url),
          {
            id: 'details',
            label: 'Test a connection…',
            run: () =>
              openConnectionTest(session, { from: visit.from, to: addressText(visit.url) }),
          },
        ],
  ]
}
