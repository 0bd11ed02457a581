// Checks what the narrator says the user did, and what is gone because of it.
import type { StatefulSet } from '#engine/api/generated/apps-v1'
import type { Job } from '#engine/api/generated/batch-v1'
import type { Namespace, Node, PersistentVolumeClaim, Pod } from '#engine/api/generated/core-v1'
import { hasCondition } from '#engine/api/machinery/conditions'
import { controllerOf, type KubeObject } from '#engine/api/object'
import type { actionKinds } from '#engine/explain/statements/action-kinds'
import type { HelmRevision } from '#engine/lab/inspections/helm-release'
import { jsonEqual } from '#engine/std/json-equal'
import { type ChecksOf, type Evidence, hasEnded, isAlive, isUsers, objectIn } from './evidence'
import { isReversed } from './reversal-checks'
import type { Named, ObjectVersion } from './witness'

const isDeletion = ({ after, step }: ObjectVersion) =>
  !after || /^(delete|evict)$/.test(step?.verb ?? '')

export const specOf = (object: KubeObject | undefined): Record<string, unknown> =>
  (object as { spec?: Record<string, unknown> } | undefined)?.spec ?? {}

const changes = (field: string) => (version: ObjectVersion) =>
  !jsonEqual(specOf(version.before)[field], specOf(version.after)[field])

/** What a write must have done, for each verb of an input. */
const writeTests: Record<string, (version: ObjectVersion) => boolean> = {
  created: ({ before }) => !before,
  scheduled: ({ before }) => !before,
  deleted: isDeletion,
  evicted: isDeletion,
  'marked for deletion': ({ after }) => after?.metadata.deletionTimestamp !== undefined,
  scaled: changes('replicas'),
  updated: changes('template'),
  restarted: changes('template'),
  'rolled back': changes('template'),
  cordoned: ({ after }) => specOf(after).unschedulable === true,
  uncordoned: ({ after }) => !specOf(after).unschedulable,
  changed: ({ before, after }) => before !== undefined && after !== undefined,
}

function marksOf(object: KubeObject | undefined, noun: 'taint' | 'label'): readonly string[] {
  if (noun === 'label')
    return Object.entries(object?.metadata.labels ?? {}).map((one) => one.join('='))
  const taints = (object as Node | undefined)?.spec.taints ?? []
  return taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`)
}

/** Whether a field, such as `spec.ports`, differs in its first two parts. */
export function differs({ before, after }: ObjectVersion, field: string): boolean {
  const [first = '', second = ''] = field.split(/[.[]/)
  const [was, is] = [before, after].map(
    (one) => (one as unknown as Record<string, object>)?.[first],
  )
  return !jsonEqual(was?.[second as never], is?.[second as never])
}

const storesRevision = (e: Evidence, { name, revision }: Pick<HelmRevision, 'name' | 'revision'>) =>
  ['Secret', 'ConfigMap']
    .flatMap((kind) => e.writesOf(kind))
    .some((one) => objectIn(one).metadata.name === `sh.helm.release.v1.${name}.v${revision}`)

const isTerminating = (e: Evidence, name: Named) => !!e.get(name)?.metadata.deletionTimestamp

function isHook(
  { hook, events }: { hook: Named; events: readonly string[] },
  e: Evidence,
): boolean {
  const annotation = e.latest(hook)?.metadata.annotations?.['helm.sh/hook']?.toLowerCase()
  return e.userWritesTo(hook).length > 0 && events.every((event) => annotation?.includes(event))
}

const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob']

export const actionChecks: ChecksOf<typeof actionKinds> = {
  finished({ verb, micros }, e) {
    const hasHelp = verb !== 'Recovered' || e.inputs.length > 0
    return hasHelp && e.spans(micros)
  },
  drainTook: ({ node, micros }, e) =>
    e.spans(micros) && e.get<Node>({ kind: 'Node', name: node })?.spec.unschedulable === true,
  commanded: ({ step }, e) =>
    e.inputs.some(({ verb, machine }) => verb === step.verb && machine === step.machine),
  ranCommand: ({ machine }, e) =>
    e.happenings.some((one) => one.machine === machine && one.action?.origin === 'user'),
  helm: ({ release }, e) => storesRevision(e, release),
  helmWorks: ({ release }, e) => storesRevision(e, release),
  revision: (release, e) => storesRevision(e, release),
  awaitsHook(statement, e) {
    const job = e.get(statement.hook)
    const isOver = ['Complete', 'Failed'].some((type) => hasCondition(job as Job, type))
    return isHook(statement, e) && !!job && !isOver && !hasEnded(job as Pod)
  },
  isHook,
  nothingWritten: (_, e) =>
    workloadKinds.every((kind) => e.writesOf(kind).every(({ step }) => step?.actor !== 'user')),
  // An operator and an autoscaler write for the user.
  wrote: ({ writes }, e) =>
    writes.every(({ verb, objects }) =>
      objects.every((one) => e.writesTo(one).some(writeTests[verb]!)),
    ),
  uncordoned: ({ object }, e) =>
    e.userWritesTo(object).some(changes('unschedulable')) && !specOf(e.get(object)).unschedulable,
  marked({ object, verb, noun, items }, e) {
    const [was, is] = [e.before.get(object), e.userWritesTo(object).at(-1)?.after]
    const [lacking, having] = verb === 'got' ? [was, is] : [is, was]
    return items.every(
      (one) => marksOf(having, noun).includes(one) && !marksOf(lacking, noun).includes(one),
    )
  },
  edited({ object, fields }, e) {
    const writes = e.userWritesTo(object)
    return writes.length > 0 && fields.every((field) => writes.some((one) => differs(one, field)))
  },
  scaledTo: ({ object, count }, e) =>
    specOf(e.writesTo(object).findLast(changes('replicas'))?.after).replicas === count,
  retemplated: ({ object }, e) => e.userWritesTo(object).some(changes('template')),
  mutated: (_, e) =>
    [...e.witness.versions.keys()]
      .flatMap((kind) => e.writesOf(kind))
      .some(({ before, step }) => {
        const admission = (
          step?.detail as { trace?: { admission?: { before?: object; after?: object }[] } }
        )?.trace?.admission
        return !before && admission?.some((one) => one.after && !jsonEqual(one.before, one.after))
      }),
  nothingChanged: (_, e) =>
    [...e.witness.versions.keys()].every((kind) =>
      e.writesOf(kind).every(({ step }) => step?.actor !== 'user'),
    ),
  refused: ({ line }, e) =>
    e.witness.cluster.actions.refusedWrites.some((one) => one.line === line),
  reversed: isReversed,
  alsoReversed: isReversed,
  restored: (_, e) => (e.witness.restoredAt ?? -1) >= e.from,

  deleted({ objects, micros }, e) {
    const isGone = (one: Named) =>
      e.writesTo(one).some(({ after }) => !after) || (one.kind === 'Pod' && isTerminating(e, one))
    return e.spans(micros) && objects.every((one) => e.userWritesTo(one).length > 0 && isGone(one))
  },
  terminating: ({ objects }, e) => objects.every((one) => isTerminating(e, one)),
  heldBy: ({ object, finalizer }, e) =>
    e.get(object)?.metadata.finalizers?.includes(finalizer) === true,
  heldInside: ({ object, finalizer }, e) =>
    e.get<Namespace>(object) !== undefined &&
    [...e.witness.versions.keys()]
      .flatMap((kind) => e.list(kind))
      .some(
        ({ metadata }) =>
          metadata.namespace === object.name && metadata.finalizers?.includes(finalizer),
      ),
  finalizerRemoved({ object }, e) {
    const last = e.writesTo(object).findLast(({ after }) => !after)?.before?.metadata
    return !!last?.deletionTimestamp && !!last.finalizers?.[0]
  },
  stillStopping: ({ pods }, e) =>
    pods.every((one) => isTerminating(e, one) && !hasEnded(e.get<Pod>(one)!)),
  claimsStay({ object }, e) {
    const templates = e.latest<StatefulSet>(object)?.spec.volumeClaimTemplates ?? []
    const isOwn = ({ metadata }: PersistentVolumeClaim) =>
      metadata.namespace === object.namespace &&
      templates.some((one) => metadata.name.startsWith(`${one.metadata?.name}-${object.name}-`))
    return e
      .list<PersistentVolumeClaim>('PersistentVolumeClaim')
      .some((one) => isOwn(one) && !one.metadata.deletionTimestamp)
  },
  podsLost: ({ pods }, e) =>
    pods.every((one) => {
      const pod = e.latest<Pod>(one)
      return pod && isUsers(pod) && !controllerOf(pod) && !isAlive(e.get<Pod>(one))
    }),
  claimsLost: ({ claims }, e) =>
    claims.every((one) =>
      e.writesTo<PersistentVolumeClaim>(one).some(({ before, after }) => {
        const name = before?.spec.volumeName
        return !after && name && !e.get({ kind: 'PersistentVolume', name })
      }),
    ),
}
