// ControllerRevisions of DaemonSets and StatefulSets. Upstream's pkg/controller/history and the
// DaemonSet controller's `constructHistory`.

import type { ControllerRevision } from '../../api/generated/apps-v1'
import type { PodTemplateSpec } from '../../api/generated/core-v1'
import type { Labels } from '../../api/machinery/selectors'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import type { KubeObject, ResourceRef } from '../../api/object'
import { CONTROLLERREVISIONS } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import { explain, withCause } from '../../client/decisions'
import type { Result } from '../../client/request'
import { isAlreadyExists, isNotFound } from '../../client/result'
import type { ProcessEnv } from '../../sim/process'
import type { Task } from '../../sim/task'
import { sortKeys } from '../../std/go-text'
import { templateHash } from '../../std/hash'
import { controllerRef } from './owners'

/** Whether the ControllerRevision holds this pod template. */
function records(revision: ControllerRevision, template: PodTemplateSpec): boolean {
  return semanticEqual(revision.data, revisionData(template))
}

/**
 * Builds the `data` of a ControllerRevision: the pod template as a strategic merge patch. Keys are
 * sorted, because clients compare the patch byte for byte with Go's serialization.
 */
function revisionData(template: PodTemplateSpec): object {
  return { spec: { template: sortKeys({ $patch: 'replace', ...template }) } }
}

/** Returns the pod template that a ControllerRevision holds. Undefined if it has none. */
export function templateOf(revision: ControllerRevision): PodTemplateSpec | undefined {
  const data = revision.data as { spec?: { template?: PodTemplateSpec } } | undefined
  if (!data?.spec?.template) return undefined
  const { $patch: _patch, ...template } = data.spec.template as PodTemplateSpec & {
    $patch?: string
  }
  return template
}

/** Orders ControllerRevisions by revision number, lowest first. */
export function byRevision(a: ControllerRevision, b: ControllerRevision): number {
  if (a.revision !== b.revision) return a.revision - b.revision
  return a.metadata.name < b.metadata.name ? -1 : 1
}

/**
 * Finds the newest ControllerRevision that holds the template, and the revision number that the
 * template should have. `current` is undefined if there is none.
 */
export function findRevision(
  revisions: readonly ControllerRevision[],
  template: PodTemplateSpec,
): { readonly current: ControllerRevision | undefined; readonly number: number } {
  const equal = revisions.filter((revision) => records(revision, template))
  const current = equal.sort(byRevision).at(-1)
  const others = revisions.filter((revision) => revision !== current)
  const highest = Math.max(0, ...others.map(({ revision }) => revision))
  return { current, number: Math.max(highest + 1, current?.revision ?? 0) }
}

export interface RevisionOwner<T extends KubeObject> {
  readonly ref: ResourceRef<T>
  readonly object: T
  readonly template: PodTemplateSpec
  readonly labels: Labels
  readonly annotations?: Labels
  /** The label under which a ControllerRevision stores its template hash. */
  readonly hashLabel: string
}

/**
 * Returns the ControllerRevision for the owner's current template. After a rollback, the existing
 * revision gets the next number. A missing revision is created as `<owner>-<hash>`.
 */
export function* currentRevision<T extends KubeObject>(
  { causes }: ProcessEnv,
  client: ApiClient,
  owner: RevisionOwner<T>,
  revisions: readonly ControllerRevision[],
): Task<Result<ControllerRevision>> {
  const { current, number } = findRevision(revisions, owner.template)
  if (current?.revision === number) return { ok: true, value: current }
  if (current) {
    const cause = explain('found an earlier revision with this pod template', causes.current)
    const renumbered = { ...current, revision: number }
    return yield* withCause(causes, cause, client.update(CONTROLLERREVISIONS, renumbered))
  }
  const hash = templateHash(owner.template)
  const { name, namespace } = owner.object.metadata
  const draft = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name}-${hash}`,
      namespace,
      labels: { ...owner.labels, [owner.hashLabel]: hash },
      ...(owner.annotations && { annotations: owner.annotations }),
      ownerReferences: [controllerRef(owner.ref, owner.object)],
    },
    data: revisionData(owner.template),
    revision: number,
  }
  const cause = explain('found no revision for this pod template', causes.current)
  const created = yield* withCause(causes, cause, client.create(CONTROLLERREVISIONS, draft))
  if (created.ok || !isAlreadyExists(created.error)) return created
  return yield* client.get(CONTROLLERREVISIONS, { namespace, name: draft.metadata.name })
}

/** Deletes the oldest unused ControllerRevisions until at most `limit` unused ones remain. */
export function* trimRevisions(
  client: ApiClient,
  revisions: readonly ControllerRevision[],
  inUse: ReadonlySet<string>,
  limit: number,
): Task<Result<unknown>> {
  const unused = revisions.filter(({ metadata }) => !inUse.has(metadata.name)).sort(byRevision)
  for (const { metadata } of unused.slice(0, Math.max(0, unused.length - limit))) {
    const { namespace, name } = metadata
    const deleted = yield* client.delete(CONTROLLERREVISIONS, { namespace, name })
    if (!deleted.ok && !isNotFound(deleted.error)) return deleted
  }
  return { ok: true, value: undefined }
}
