// Where requests go, how they fared, and what the action waited for.
import type { SpentWait } from '../../lab/explanations/result'
import {
  capitalize,
  durationText,
  formatCount,
  formatList,
  pluralize,
} from '../../lab/explanations/words'
import { recentSeconds } from '../../lab/state'
import { hopText } from '../../lab/traffic/hop-text'
import type { Hop } from '../../lab/traffic/hops'
import type { Micros } from '../../sim/time'
import { podsText } from '../effects/effect-text'
import { kind, type StatementSubject, title } from './kind'

/** `request` is the word for a mix of visits and the browser's page loads. */
export type RequestNoun = 'visit' | 'load' | 'request'
type Counted = { noun: RequestNoun }

/** Numbers of pods by their workloads, the largest first. */
export type PodShares = readonly { readonly workload: StatementSubject; readonly count: number }[]

/** Returns `3 pods of web and a pod of canary`. */
export function sharesText(shares: PodShares): string {
  if (shares.length > 2) return `${shares.reduce((sum, { count }) => sum + count, 0)} pods`
  return formatList(shares.map(({ workload, count }) => podsText({ count, workloads: [workload] })))
}

/** `selector` is undefined if the Service's selector doesn't help to explain the change. */
type Route = {
  service: StatementSubject
  ready: PodShares
  left: PodShares
  selector: string | undefined
}

const routeText = ({ service, ready, left, selector }: Route) => [
  `${title(service)} now leads to ${sharesText(ready)}${left[0] ? `, and no longer to ${sharesText(left)}` : ''}.`,
  ...(selector ? [`Its selector is ${selector}.`] : []),
]

const fractions = [
  ['A quarter', 1 / 4],
  ['A third', 1 / 3],
  ['Half', 1 / 2],
  ['Two thirds', 2 / 3],
  ['Three quarters', 3 / 4],
] as const
/** A share of failed requests is called `Half`, `A third` and so on if it is at most this far from that fraction. */
const fractionTolerance = 0.04

function shareText(share: number): string {
  const [name] = fractions.find(([, one]) => Math.abs(one - share) <= fractionTolerance) ?? []
  return share === 1 ? 'All' : `${name ?? `${Math.max(1, Math.floor(share * 100))}%`} of the`
}

type Waits = { waits: readonly SpentWait[] }

const settingText = ({ setting, expiryCount }: SpentWait) =>
  `${setting}${expiryCount > 1 ? `, ${expiryCount} times` : ''}`

/** Names a wait's setting only if there is just one wait. For several, the `timers` statement lists the settings. */
function waitsText({ waits, isFurther }: Waits & { isFurther?: boolean }): string {
  const owners = new Set(waits.map((one) => one.owner))
  const owner = owners.size > 1 ? 'Kubernetes' : capitalize(waits[0]?.owner ?? '')
  const [subject, verb] = owners.has(undefined) ? ['It', 'took'] : [owner, 'waited']
  const parts = waits.map((one) => {
    const setting = one.setting && !waits[1] ? ` (${settingText(one)})` : ''
    return `${durationText(one.micros)} ${one.purpose}${setting}`
  })
  return `${subject} ${isFurther ? 'also ' : ''}${verb} ${formatList(parts)}.`
}

export const requestKinds = {
  /** For endpoints that the user may not expect, such as another workload's pods. */
  routes: kind('note', routeText),
  routesAsAsked: kind('detail', routeText),
  unrouted: kind(
    'note',
    ({ service, pods }: { service: StatementSubject; pods: readonly StatementSubject[] }) =>
      `${title(service)} no longer leads to the unready ${pluralize(pods.length, 'pod')}.`,
  ),
  externalAddress: kind(
    'note',
    ({ service, address }: { service: StatementSubject; address: string }) =>
      `${title(service)} got the external address ${address}.`,
  ),
  ingressPaths: kind(
    'note',
    (all: { ingress: StatementSubject; paths: readonly { url: string; service: string }[] }) => {
      const paths = all.paths.map(({ url, service }) => `${url} to ${service}`)
      return `${title(all.ingress)} sends ${formatList(paths)}.`
    },
  ),

  failedShare: kind(
    'failures',
    (all: Counted & { failed: number; total: number; micros: Micros; isFromStart: boolean }) => {
      const when = `${all.isFromStart ? 'during the first' : 'for'} ${durationText(all.micros)}`
      return `${shareText(all.failed / all.total)} ${all.noun}s failed ${when}.`
    },
  ),
  failedCount: kind(
    'failures',
    ({ noun, failed }: Counted & { failed: number }) => `${formatCount(failed, noun)} failed.`,
  ),
  /** `failed` is undefined if requests also failed before or after, so that a count would mislead. */
  lostVisits: kind(
    'warning',
    ({ noun, failed }: Counted & { failed: number | undefined }) =>
      `${failed ? formatCount(failed, noun) : `Some ${noun}s`} failed during the rollout.`,
  ),
  failing: kind(
    'failures',
    ({ noun }: Counted) => `${capitalize(noun)}s have failed in the last ${recentSeconds} s.`,
  ),
  loadHung: kind(
    'failures',
    ({ micros }: { micros: Micros }) => `The latest load failed after ${durationText(micros)}.`,
  ),
  failedHop: kind('detail', ({ hop }: { hop: Hop }) => hopText(hop)),
  answered: kind(
    'detail',
    ({ status }: { status: number }) => `The server answered with the status ${status}.`,
  ),
  rejected: kind(
    'failures',
    ({ status, isRecent }: { status: number; isRecent: boolean }) =>
      `Visits ${isRecent ? 'get' : 'got'} the status ${status}.`,
  ),
  slowest: kind(
    'nothing',
    ({ noun, micros }: Counted & { micros: Micros }) =>
      `The slowest ${noun} took ${durationText(micros)}.`,
  ),
  noneFailed: kind(
    'nothing',
    ({ noun, wereSlow }: Counted & { wereSlow: boolean }) =>
      `No ${noun} failed${wereSlow ? ', but some were slow' : ''}.`,
  ),
  cardLags: kind(
    'nothing',
    () => `The Visitors card still counts the failures of the last ${recentSeconds} s.`,
  ),

  waited: kind('wait', waitsText),
  waitedBriefly: kind('more', waitsText),
  timers: kind('more', ({ waits }: Waits) => {
    const parts = waits.map((one) => `${durationText(one.micros)} (${settingText(one)})`)
    return `Of that, timers took ${formatList(parts)}.`
  }),
}
