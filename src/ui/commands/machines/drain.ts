import type { Pod } from '#engine/api/generated/core-v1'
import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { controllerOf, keyOf } from '#engine/api/object'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { anySignal } from '../../base/any-signal'
import { formatCount } from '../../base/words'
import { viewsOf } from '../../kinds/cluster/views'
import { isSystemNamespace } from '../../kinds/objects/system-namespaces'
import { evictionBlockReason } from '../../kinds/workloads/pod-disruption-budget'
import type { Session } from '../../session/owners/session'
import { perSession, sessionStore } from '../../session/owners/stores'
import { startKubectl } from '../kubectl'
import { stripErrorPrefix } from '../program'
import { isSuccess } from '../requests'
import { latestUndoable, notifyDone, withdrawUndo } from '../undo-history'
import { virtualWait } from '../virtual-wait'
import { patchCordon, subjectOfMachine } from './machine-commands'

/** The progress of a node drain. */
export interface Drain {
  readonly id: number
  readonly node: string
  readonly phase: 'running' | 'done' | 'cancelled' | 'failed'
  /** The number of pods to evict. */
  readonly total: number
  /** How many of them are in system namespaces, which the stage hides at first. */
  readonly system: number
  /** The number of pods that the drain has evicted and whose deletion has finished. */
  readonly evicted: number
  /** The names of the pods whose eviction was accepted and that are still terminating. */
  readonly terminating: readonly string[]
  /** The pods whose eviction is currently rejected, each with the API server's message. */
  readonly blocked: readonly { readonly pod: string; readonly why: string }[]
  /** The number of DaemonSet pods, which stay on the node. */
  readonly skipped: number
  readonly error?: string
}

interface DrainState {
  readonly drains: readonly Drain[]
}

const POLL_INTERVAL_MICROS = 1_000_000
/** How long a completed or canceled drain stays visible, in real milliseconds. */
const SHOWN_MS = 20_000

export const drainsStore = sessionStore<DrainState>(() => ({ drains: [] }))

const cancelsOf = perSession(() => new Map<number, () => void>())
let lastDrainId = 0

export function cancelDrain(session: Session, id: number): void {
  cancelsOf(session).get(id)?.()
}

/** Removes a finished drain from the page. */
export function dismissDrain(session: Session, id: number): void {
  drainsStore(session).setState(({ drains }) => ({
    drains: drains.filter((drain) => drain.id !== id),
  }))
}

export interface DrainPlan {
  readonly evict: readonly Pod[]
  readonly skipped: readonly Pod[]
  /** The pods among `evict` that have no controller to replace them. */
  readonly unmanaged: readonly Pod[]
}

/**
 * Selects the pods that a drain evicts: all except mirror pods and unfinished DaemonSet pods, like
 * the filters in kubectl's `drain` package.
 */
export function drainPlan(pods: readonly Pod[]): DrainPlan {
  const mirror = 'kubernetes.io/config.mirror'
  const kinds = pods
    .filter((pod) => pod.metadata.annotations?.[mirror] === undefined)
    .map((pod) => ({ pod, kind: controllerOf(pod)?.kind }))
  const stays = (kind: string | undefined, pod: Pod) => kind === 'DaemonSet' && !isPodTerminal(pod)
  const evict = kinds.filter(({ pod, kind }) => !stays(kind, pod))
  return {
    evict: evict.map(({ pod }) => pod),
    skipped: kinds.filter(({ pod, kind }) => stays(kind, pod)).map(({ pod }) => pod),
    unmanaged: evict.filter(({ pod, kind }) => !kind && !isPodTerminal(pod)).map(({ pod }) => pod),
  }
}

/**
 * Runs `kubectl drain` until the pods are deleted, and tracks the progress from its output.
 */
export async function drain(session: Session, node: string): Promise<void> {
  lastDrainId += 1
  const id = lastDrainId
  const plan = drainPlan(viewsOf(session).podsByNode.get().get(node) ?? [])
  const report = drainReporter(session, id, node)
  const force = plan.unmanaged.length > 0 ? ['--force'] : []
  const args = ['drain', node, '--ignore-daemonsets', '--delete-emptydir-data', ...force]
  const drainEnd = new AbortController()
  // kubectl lists the pods later than the page has, so it can find more.
  const keys = new Set(plan.evict.map(keyOf))
  const count = () => ({
    total: keys.size,
    system: [...keys].filter((key) => isSystemNamespace(key.split('/')[0])).length,
  })
  const onStart = () => {
    addDrain(session, { id, node, ...count(), skipped: plan.skipped.length })
    void pollTerminating(session, id, { pods: plan.evict, signal: drainEnd.signal })
  }
  const onLine = (line: string) => {
    const [, key] = /^evicting pod (\S+)$/.exec(line) ?? []
    if (key) {
      keys.add(key)
      updateDrain(session, id, count)
    } else if (/^node\/\S+ (already )?cordoned$/.test(line)) {
      report(`Draining ${node}. It's cordoned.`)
    } else handleOutputLine(session, id, line)
  }
  const running = startKubectl(session, args, { onStart, onLine })
  let cancelled = false
  cancelsOf(session).set(id, () => {
    cancelled = true
    running.stop()
  })
  const { code, stderr, isDeclined } = await running.ended
  drainEnd.abort()
  cancelsOf(session).delete(id)
  if (session.ended.aborted || isDeclined) return
  if (code !== 0 && !cancelled) {
    updateDrain(session, id, {
      phase: 'failed',
      error: stripErrorPrefix(stderr.trim().split('\n').at(-1) ?? ''),
    })
  }
  if (code === 0) updateDrain(session, id, ({ total }) => ({ evicted: total }))
  finish(session, id, { cancelled, report })
}

const EVICTION_BLOCKED =
  /^error when evicting pods\/"(.+)" -n "(.+)" \(will retry after 5s\): (.+)$/

/** Updates a drain's progress from one line of `kubectl drain` output. */
function handleOutputLine(session: Session, id: number, line: string): void {
  if (/^pod\/\S+ evicted$/.test(line))
    updateDrain(session, id, ({ evicted }) => ({ evicted: evicted + 1 }))
  const [, name = '', namespace = '', reason = ''] = EVICTION_BLOCKED.exec(line) ?? []
  if (name === '') return
  const pod = session.cluster.pods.get(`${namespace}/${name}`)
  const displayName = pod ? pod.metadata.name : name
  const markBlocked = (text: string) =>
    updateDrain(session, id, ({ phase, blocked }) =>
      phase === 'running'
        ? { blocked: [...without(blocked, displayName), { pod: displayName, why: text }] }
        : {},
    )
  markBlocked(reason)
  if (pod) void budgetText(session, pod).then((text) => text && markBlocked(text))
}

/**
 * Polls which of a drain's pods are terminating, because kubectl reports an eviction only once the
 * pod is deleted.
 */
async function pollTerminating(
  session: Session,
  id: number,
  { pods, signal }: { readonly pods: readonly Pod[]; readonly signal: AbortSignal },
): Promise<void> {
  while (!signal.aborted && !session.ended.aborted) {
    const terminating = pods.flatMap((pod) => {
      const current = session.cluster.pods.get(keyOf(pod))
      const isTerminating =
        current?.metadata.uid === pod.metadata.uid && current?.metadata.deletionTimestamp
      return isTerminating ? [pod.metadata.name] : []
    })
    updateDrain(session, id, ({ blocked }) => ({
      terminating,
      blocked: blocked.filter(({ pod }) => !terminating.includes(pod)),
    }))
    await virtualWait(session, POLL_INTERVAL_MICROS, anySignal([signal, session.ended]))
  }
}

function addDrain(
  session: Session,
  start: Pick<Drain, 'id' | 'node' | 'total' | 'system' | 'skipped'>,
): void {
  const fresh: Drain = { ...start, phase: 'running', evicted: 0, terminating: [], blocked: [] }
  drainsStore(session).setState(({ drains }) => ({
    drains: [...drains.filter(({ node }) => node !== start.node), fresh],
  }))
}

function updateDrain(
  session: Session,
  id: number,
  changes: Partial<Drain> | ((drain: Drain) => Partial<Drain>),
): void {
  drainsStore(session).setState(({ drains }) => ({
    drains: drains.map((drain) =>
      drain.id === id
        ? { ...drain, ...(typeof changes === 'function' ? changes(drain) : changes) }
        : drain,
    ),
  }))
}

function finish(
  session: Session,
  id: number,
  { cancelled, report }: { readonly cancelled: boolean; report(text: string): void },
): void {
  const ended = drainsStore(session)
    .getState()
    .drains.find((drain) => drain.id === id)
  if (!ended || ended.phase === 'failed') return
  const phase = cancelled ? 'cancelled' : 'done'
  updateDrain(session, id, { phase, blocked: [], terminating: [] })
  setTimeout(() => dismissDrain(session, id), SHOWN_MS)
  const { node, evicted, total } = ended
  const pods = evicted === 1 ? '1 pod was' : `${evicted} pods were`
  const text = cancelled
    ? `Canceled draining ${node} after ${evicted} of ${total} pods. It stays cordoned.`
    : `node/${node} drained: ${pods} evicted.${systemPodsText(ended)}`
  report(text)
}

/** Explains why a drain counts more pods than the stage shows, after a space. Empty if it doesn't. */
export function systemPodsText({ system, total }: Drain): string {
  if (system === 0) return ''
  if (system < total) return ` The ${total} include ${formatCount(system, 'system pod')}.`
  return total === 1 ? ' It is a system pod.' : ` All ${total} are system pods.`
}

/**
 * Returns the function that reports a drain's progress. All its notices share one Undo, which ends
 * the drain and uncordons the node. That replaces the Undo of a Cordon just before the drain.
 */
function drainReporter(session: Session, id: number, node: string): (text: string) => void {
  const subject = subjectOfMachine(node)
  const uncordon = `uncordon ${node}`
  let isUndone = false
  const undo = async () => {
    isUndone = true
    cancelDrain(session, id)
    if (!(await patchCordon(session, node, false))) return
    notifyDone(session, { text: `node/${node} uncordoned. Evicted pods don't move back.`, subject })
  }
  return (text) => {
    if (isUndone) return
    withdrawUndo(session, undo)
    const previous = latestUndoable(session)
    if (previous?.undoes === uncordon) withdrawUndo(session, previous.undo)
    const undoes = cancelsOf(session).has(id) ? `cancel the drain and ${uncordon}` : uncordon
    notifyDone(session, { text, subject, undo: { undoes, undo } })
  }
}

function without(blocked: Drain['blocked'], name: string): Drain['blocked'] {
  return blocked.filter(({ pod }) => pod !== name)
}

/**
 * Explains why a PodDisruptionBudget blocks a pod's eviction, in the API server's wording. kubectl
 * omits this detail.
 */
async function budgetText(session: Session, { metadata }: Pod): Promise<string | undefined> {
  const path = `/apis/policy/v1/namespaces/${metadata.namespace}/poddisruptionbudgets`
  const response = await session.engine.transport.send<{
    readonly items: readonly PodDisruptionBudget[]
  }>({ method: 'GET', path })
  if (!isSuccess(response)) return undefined
  const { items } = response.body as { readonly items: readonly PodDisruptionBudget[] }
  const matching = items.filter(({ spec }) => selectorMatches(spec?.selector, metadata.labels))
  return matching.map(evictionBlockReason).find((text) => text !== undefined)
}
