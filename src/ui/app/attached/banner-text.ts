// What the banner says about the connection, and about the objects that the page can't see.
import type { ResourceRef } from '#engine/api/object'
import { PODS } from '#engine/api/resources'
import type { Attachment } from '#engine/lab/host/attachment'
import { formatCount, formatList } from '../../base/words'
import type { ConnectionHealth } from '../../session/attached/connection-monitor'
import { type AccessByKind, accessTo, type KindAccess } from '../../session/objects/kind-access'

export interface ConnectionProblem {
  readonly tone: 'amber' | 'red'
  readonly title: string
  readonly consequence: string
  /** The cause, in the words of the API server or the operating system. May be empty. */
  readonly message: string
}

/** Undefined while the connection is healthy. `formatTime` takes the browser's time. */
export function connectionProblem(
  health: ConnectionHealth,
  formatTime: (ms: number) => string,
): ConnectionProblem | undefined {
  if (health.state === 'live') return undefined
  const { state, message, sinceMs } = health
  if (state === 'throttled') {
    const title = 'The API server is throttling requests (429).'
    return { tone: 'amber', title, consequence: 'Changes may appear late.', message }
  }
  const stale = `What you see has been stale since ${formatTime(sinceMs)}.`
  const problem = (title: string, advice: string): ConnectionProblem => ({
    tone: 'red',
    title,
    consequence: `${stale} ${advice}`,
    message,
  })
  if (state === 'lost')
    return problem('No connection to the API server.', 'The page keeps retrying.')
  if (state === 'intercepted') {
    const advice = 'If you use a sign-in proxy or a VPN, sign in again.'
    return problem('Something other than the API server responds.', advice)
  }
  if (state === 'unauthorized') {
    const advice = 'Log in again, or renew them in the kubeconfig.'
    return problem('Credentials expired or refused (401).', advice)
  }
  return problem('No connection to kubarium attach.', 'Check that the command is still running.')
}

/** The namespaces whose pods the page shows, because of `--namespace` or RBAC. Empty for all. */
export function visibleNamespaces(attachment: Attachment, access: AccessByKind): readonly string[] {
  const pods = accessTo(access, PODS)
  return pods.state === 'partial' ? pods.namespaces : attachment.namespaces
}

/** Kinds that the page can't show completely, for the same reason. */
export interface BlindSpot {
  readonly reason: string
  /** The kinds as kubectl names them, sorted: `deployments.apps`. */
  readonly resources: readonly string[]
}

const FORBIDDEN = "Forbidden. Your user isn't allowed to list these."

/** Undefined if the page has all objects of the kind in the namespaces that the banner names. */
function reasonOf(access: KindAccess, namespaces: readonly string[]): string | undefined {
  switch (access.state) {
    case 'forbidden':
      return FORBIDDEN
    case 'failed':
      return `The list failed: ${access.message}`
    case 'skipped':
      return 'Not listed, to limit the load on the API server.'
    case 'partial': {
      const isEnough =
        namespaces.length > 0 && namespaces.every((name) => access.namespaces.includes(name))
      return isEnough ? undefined : `Listed only in ${formatList(access.namespaces)}.`
    }
    default:
      return undefined
  }
}

const resourceName = ({ resource, group }: ResourceRef) =>
  group === '' ? resource : `${resource}.${group}`

/** Groups the incomplete kinds by reason, the forbidden ones first. */
export function findBlindSpots(
  access: AccessByKind,
  namespaces: readonly string[],
): readonly BlindSpot[] {
  const byReason = new Map<string, string[]>([[FORBIDDEN, []]])
  for (const kind of Object.values(access)) {
    const reason = reasonOf(kind, namespaces)
    if (reason) byReason.set(reason, [...(byReason.get(reason) ?? []), resourceName(kind.resource)])
  }
  return [...byReason]
    .filter(([, resources]) => resources.length > 0)
    .map(([reason, resources]) => ({ reason, resources: resources.sort() }))
}

/** Returns `3 kinds forbidden, 1 incomplete`. Empty if there are none. */
export function blindSpotsSummary(blindSpots: readonly BlindSpot[]): string {
  const forbidden = blindSpots.find(({ reason }) => reason === FORBIDDEN)?.resources.length ?? 0
  const others = blindSpots.flatMap(({ resources }) => resources).length - forbidden
  if (forbidden === 0) return others === 0 ? '' : `${formatCount(others, 'kind')} incomplete`
  return `${formatCount(forbidden, 'kind')} forbidden${others > 0 ? `, ${others} incomplete` : ''}`
}
