// Changes a workload's replicas, or a bound of its autoscaler.
import type { KubeObject } from '#engine/api/object'
import { capitalize } from '../../base/words'
import {
  askedCountsStore,
  type Count,
  countKey,
  lastCountStore,
} from '../../kinds/workloads/counts'
import { findListed, namespaceSuffix } from '../../session/objects/listed-objects'
import { pathOf, subjectOf } from '../../session/objects/object-path'
import { type Session, timeOf } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { notify } from '../../session/view/ui-state'
import { inNamespace, kubectl } from '../kubectl'
import { confirmDataLoss, confirmUndo } from '../objects/confirm-data-loss'
import type { ButtonOperation } from '../objects/data-loss'
import { DATA_IS_GONE, type Irreversibility, notifyDone, undoHistoryStore } from '../undo-history'
import { objectOf, replicasOf, type Workload } from './workload'

/** Steps that follow each other within this time share one Undo. */
const BURST_GAP_MS = 1500

interface Burst {
  /** The count before the first step. */
  readonly before: Count
  wanted: number
  timer?: ReturnType<typeof setTimeout>
  isSending?: boolean
  /** When the last command ended. Undefined while one waits or runs. */
  endedMs?: number | undefined
  notice?: number | undefined
  final?: Written['final']
}

interface Written {
  readonly value: number
  /** Undefined unless the new count has deleted data. */
  readonly final: Irreversibility | undefined
}

/** The latest burst of each count, by the object's UID and the field. */
const burstsOf = perSession(() => new Map<string, Burst>())

/** Runs `kubectl scale`, with an Undo that restores the previous replica count. */
export async function scaleTo(session: Session, workload: Workload, to: number): Promise<void> {
  const count = replicasCount(session, workload)
  const written = await confirmAndWrite(session, count, to)
  if (written) report(session, count, written)
}

export function replicasCount(session: Session, workload: Workload): Count {
  const { kind, namespace, name } = workload
  const unlisted = { apiVersion: 'apps/v1', kind, metadata: { namespace, name } }
  const object = objectOf(session, workload) ?? unlisted
  return { object, field: 'replicas', value: replicasOf(session, workload) ?? 1 }
}

/**
 * Adds `step` to a count. The page's objects lag behind quick presses, so those count from the last
 * press. A command waits until no press has come for `waitMs`, and until the previous one has ended.
 */
export function stepCount(session: Session, count: Count, { step = 1, waitMs = 0 }): void {
  const bursts = burstsOf(session)
  const key = countKey(count)
  const last = bursts.get(key)
  const isLatest = last?.notice === undoHistoryStore(session).getState().done?.notice
  const continues =
    last && (!last.endedMs || (isLatest && performance.now() - last.endedMs < BURST_GAP_MS))
  const burst: Burst = continues ? last : { before: count, wanted: count.value }
  const wanted = burst.wanted + step
  if (wanted < (count.min ?? 0) || wanted > (count.max ?? wanted)) return
  bursts.set(key, Object.assign(burst, { wanted, endedMs: undefined }))
  showPending(session, burst)
  askedCountsStore(session).setState({ [key]: wanted })
  if (burst.isSending) return
  const start = async () => {
    if (!(await send(session, burst))) bursts.delete(key)
    askedCountsStore(session).setState({ [key]: undefined })
  }
  clearTimeout(burst.timer)
  if (waitMs > 0) burst.timer = setTimeout(start, waitMs)
  else void start()
}

/** Returns false if a command fails, which drops the presses that wait for it. */
async function send(session: Session, burst: Burst): Promise<boolean> {
  const { before, wanted } = burst
  burst.isSending = true
  const written = await confirmAndWrite(session, before, wanted)
  if (!written) return false
  burst.final ??= written.final
  undoHistoryStore(session).setState(({ actions }) => ({
    actions: actions.filter(({ notice }) => notice !== burst.notice),
  }))
  burst.notice = report(session, before, { value: wanted, final: burst.final })
  if (burst.wanted === wanted) {
    Object.assign(burst, { isSending: false, endedMs: performance.now() })
    return true
  }
  showPending(session, burst)
  return send(session, burst)
}

/** The card shows only what the API has, so the narrator has the number that is on its way. */
function showPending(session: Session, { before, wanted }: Burst): void {
  lastCountStore(session).setState({ count: undefined })
  if (!session.attachment) notify(session.page, `Asking for ${before.field}: ${wanted}…`)
}

/** Returns undefined if the user declines a loss of data, or the command fails. */
async function confirmAndWrite(
  session: Session,
  count: Count,
  value: number,
): Promise<Written | undefined> {
  const question = {
    title: `${capitalize(changeText(session, count, value))}?`,
    submitLabel: 'Scale and delete',
  }
  const consent = await confirmDataLoss(session, operationOf(session, count, value), question)
  if (consent === 'declined') return void notify(session.page, 'Canceled. Nothing was changed.')
  const before = timeOf(session)
  if (!(await write(session, count, value))) return undefined
  return { value, final: consent === 'confirmed' ? { why: DATA_IS_GONE, before } : undefined }
}

function operationOf(
  { cluster }: Session,
  { object, field }: Count,
  value: number,
): ButtonOperation {
  const live: KubeObject & { readonly spec?: object } = findListed(cluster, object) ?? object
  return { written: [{ ...live, spec: { ...live.spec, [field]: value } } as KubeObject] }
}

/** Returns `scale web to 3`, or `set minReplicas of web to 3`. */
function changeText({ cluster }: Session, { object, field }: Count, value: number): string {
  const name = object.metadata.name + namespaceSuffix(cluster, pathOf(object))
  return `${field === 'replicas' ? 'scale' : `set ${field} of`} ${name} to ${value}`
}

function write(session: Session, { object, field }: Count, value: number): Promise<boolean> {
  const { name, namespace = '' } = object.metadata
  const target = [`${object.kind?.toLowerCase()}/${name}`, ...inNamespace(namespace)]
  return field === 'replicas'
    ? kubectl(session, ['scale', ...target, `--replicas=${value}`])
    : kubectl(session, ['patch', ...target, '-p', JSON.stringify({ spec: { [field]: value } })])
}

/** Returns the id of the notice. */
function report(session: Session, before: Count, { value, final }: Written): number | undefined {
  const { object, field } = before
  const { kind = '', apiVersion = '', metadata } = object
  const subject = subjectOf(object)
  const type = [kind.toLowerCase(), ...apiVersion.split('/').slice(0, -1)].join('.')
  const done = field === 'replicas' ? 'scaled' : `${field} set`
  const text = `${type}/${metadata.name} ${done}`
  const undo = {
    undoes: changeText(session, before, before.value),
    confirm: () => confirmUndo(session, operationOf(session, before, before.value)),
    async undo() {
      if (!(await write(session, before, before.value))) return
      notifyDone(session, { text: `${text} back to ${before.value}`, subject })
    },
  }
  notifyDone(session, {
    text: `${text} to ${value}${final ? '.' : ''}`,
    subject,
    final,
    ...(value !== before.value && { undo }),
  })
  const notice = undoHistoryStore(session).getState().done?.notice
  lastCountStore(session).setState({ count: { ...before, value }, notice })
  return notice
}
