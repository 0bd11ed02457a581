import type { ControllerRevision, Deployment, ReplicaSet } from '#engine/api/generated/apps-v1'
import { controllerOf, type KubeObject, resourcePath } from '#engine/api/object'
import { CONTROLLERREVISIONS } from '#engine/api/resources'
import { imagesOf } from '../../kinds/pod/names'
import { replicaSetsOf, revisionOf } from '../../kinds/workloads/revisions'
import { type Session, timeOf } from '../../session/owners/session'
import { notify } from '../../session/view/ui-state'
import { kubectl } from '../kubectl'
import { getApiObject, patchApiObject, replaceField, sendApiRequest } from '../requests'
import { notifyDone } from '../undo-history'
import { kubectlName, objectOf, shownName, type Workload, workloadArgs } from './workload'

type Templated = KubeObject & { readonly spec?: { readonly template?: unknown } }

/**
 * Applies a change to a workload's pod template, with an Undo that restores the previous template.
 */
export async function changeTemplate(
  session: Session,
  workload: Workload,
  change: { readonly text: string; apply(path: string): Promise<boolean> },
): Promise<void> {
  const { path, subject } = workload
  const before = (await getApiObject(session, path)) as Templated | undefined
  if (!before || !(await change.apply(path))) return
  notifyDone(session, {
    text: change.text,
    subject,
    undo: {
      undoes: `restore the previous template of ${shownName(session, workload)}`,
      undo: async () => {
        const value = before.spec?.template
        if (!(await replaceField(session, path, { field: '/spec/template', value }))) return
        notifyDone(session, {
          text: `${kubectlName(workload)} restored to its previous template`,
          subject,
        })
      },
    },
  })
}

export async function restartRollout(session: Session, workload: Workload): Promise<void> {
  await changeTemplate(session, workload, {
    text: `${kubectlName(workload)} restarted`,
    apply: () => kubectl(session, ['rollout', 'restart', ...workloadArgs(workload)]),
  })
}

/**
 * Pauses or resumes a Deployment with `kubectl rollout`. For a Job or CronJob it sets
 * `spec.suspend`.
 */
export async function setPaused(
  session: Session,
  workload: Workload,
  paused: boolean,
): Promise<void> {
  const isRollout = workload.kind === 'Deployment'
  const [pausedVerb, resumedVerb] = isRollout ? ['paused', 'resumed'] : ['suspended', 'resumed']
  const apply = (value: boolean) =>
    isRollout
      ? kubectl(session, ['rollout', value ? 'pause' : 'resume', ...workloadArgs(workload)])
      : patchApiObject(session, workload.path, { body: { spec: { suspend: value } } })
  const text = (value: boolean) => `${kubectlName(workload)} ${value ? pausedVerb : resumedVerb}`
  if (!(await apply(paused))) return
  const { subject } = workload
  notifyDone(session, {
    text: text(paused),
    subject,
    undo: {
      undoes: `${paused ? 'resume' : isRollout ? 'pause' : 'suspend'} ${shownName(session, workload)}`,
      undo: async () => {
        if (await apply(!paused)) notifyDone(session, { text: text(!paused), subject })
      },
    },
  })
}

const CHANGE_CAUSE = 'kubernetes.io/change-cause'

/** A revision of a workload's pod template, to which the user can roll back. */
export interface TemplateRevision {
  readonly number: number
  /** The name of the ReplicaSet or ControllerRevision that holds the revision. */
  readonly object: string
  readonly images: readonly string[]
  readonly cause?: string
}

interface RevisionWithTemplate extends TemplateRevision {
  /** The revision's pod template, without `pod-template-hash` or the `$patch` directive. */
  readonly template: unknown
}

/** The ReplicaSets of a Deployment, newest revision first. */
export function revisionsOf(session: Session, key: string): readonly ReplicaSet[] {
  const { deployments, replicaSets } = session.cluster
  return replicaSetsOf(deployments.get(key), replicaSets.all())
}

interface Template {
  readonly metadata?: { readonly labels?: { readonly [name: string]: string } }
  readonly spec?: { readonly containers?: readonly { readonly image?: string }[] }
}

/**
 * A workload's revisions, newest first. ControllerRevisions are fetched from the API, because the
 * page doesn't watch them.
 */
export async function readRevisions(
  session: Session,
  workload: Workload,
): Promise<readonly RevisionWithTemplate[]> {
  if (workload.kind === 'Deployment') {
    const key = `${workload.namespace}/${workload.name}`
    return revisionsOf(session, key).map((set): RevisionWithTemplate => {
      const { template } = set.spec as { readonly template: Template }
      const { 'pod-template-hash': _hash, ...labels } = template.metadata?.labels ?? {}
      return {
        number: revisionOf(set),
        object: set.metadata.name,
        images: imagesOf(template),
        cause: set.metadata.annotations?.[CHANGE_CAUSE],
        template: { ...template, metadata: { ...template.metadata, labels } },
      }
    })
  }
  const path = resourcePath(CONTROLLERREVISIONS, { namespace: workload.namespace })
  const list = await sendApiRequest<{ readonly items?: readonly ControllerRevision[] }>(session, {
    method: 'GET',
    path,
  })
  const uid = objectOf(session, workload)?.metadata.uid
  return (list?.body.items ?? [])
    .filter((item) => controllerOf(item)?.uid === uid)
    .sort((a, b) => b.revision - a.revision)
    .map((item): RevisionWithTemplate => {
      const data = item.data as { readonly spec?: { readonly template?: Template } } | undefined
      const { $patch: _patch, ...template } = (data?.spec?.template ?? {}) as Template & {
        readonly $patch?: string
      }
      return {
        number: item.revision,
        object: item.metadata.name,
        images: imagesOf(template),
        cause: item.metadata.annotations?.[CHANGE_CAUSE],
        template,
      }
    })
}

/** Runs `kubectl rollout undo`, to revision `to` or else to the previous revision. */
export async function rollBack(session: Session, workload: Workload, to?: number): Promise<void> {
  const revisions = await readRevisions(session, workload)
  const target = to === undefined ? revisions[1] : revisions.find(({ number }) => number === to)
  if (!target) {
    const missing = to === undefined ? 'earlier revision' : `revision ${to}`
    notify(session.page, `${workload.kind} ${workload.name} has no ${missing}.`, 'bad')
    return
  }
  await changeTemplate(session, workload, {
    text: `${kubectlName(workload)} rolled back to revision ${target.number}`,
    apply: () => {
      const revision = `--to-revision=${target.number}`
      return kubectl(session, ['rollout', 'undo', ...workloadArgs(workload), revision])
    },
  })
}

/** The reason why a Deployment can't be rolled back. Undefined if it can, and for other kinds. */
export function rollbackBlockedReason(session: Session, workload: Workload): string | undefined {
  if (workload.kind !== 'Deployment') return undefined
  const deployment = objectOf(session, workload) as Deployment | undefined
  if (deployment?.spec?.paused) return 'Rollout is paused'
  const key = `${workload.namespace}/${workload.name}`
  return revisionsOf(session, key).length < 2 ? 'No earlier revision' : undefined
}

/** Creates a Job from a CronJob's template, like `kubectl create job --from=cronjob/NAME`. */
export async function runNow(session: Session, workload: Workload): Promise<void> {
  const cronJob = (await getApiObject(session, workload.path)) as
    | (KubeObject & { readonly spec?: { readonly jobTemplate?: Templated } })
    | undefined
  if (!cronJob) return
  const { jobTemplate } = cronJob.spec ?? {}
  const { namespace, name, uid = '' } = cronJob.metadata
  const seconds = Math.floor(timeOf(session) / 1_000_000)
  const jobName = `${name.slice(0, 40)}-manual-${seconds}`
  const owner = { apiVersion: 'batch/v1', kind: 'CronJob', name, uid, controller: true }
  const body = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: jobName,
      namespace,
      labels: jobTemplate?.metadata?.labels,
      annotations: {
        'cronjob.kubernetes.io/instantiate': 'manual',
        ...jobTemplate?.metadata?.annotations,
      },
      ownerReferences: [owner],
    },
    spec: jobTemplate?.spec,
  }
  const path = `/apis/batch/v1/namespaces/${namespace}/jobs`
  const before = timeOf(session)
  if (!(await sendApiRequest(session, { method: 'POST', path, body }))) return
  const final = { why: 'To undo this, delete the Job.', before }
  notifyDone(session, { text: `job.batch/${jobName} created`, subject: workload.subject, final })
}
