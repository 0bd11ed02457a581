// The questions before the editor deletes objects, or applies a change that deletes data.
import type { KubeObject } from '#engine/api/object'
import { applyMergePatch } from '#engine/api/patch/merge-patch'
import type { ObjectOutcome } from '#engine/client/connection'
import { fieldOf, isPlainObject } from '#engine/std/plain-object'
import { formatCount } from '../../base/words'
import {
  APPLY_QUESTION,
  type Consent,
  confirmDataLoss,
} from '../../commands/objects/confirm-data-loss'
import { countDependents, formatKindCount } from '../../commands/objects/dependents'
import { watchedObjects } from '../../kinds/cluster/related'
import { lastApplied } from '../../kinds/objects/last-applied'
import { findListed, namespaceSuffix } from '../../session/objects/listed-objects'
import { pathOf } from '../../session/objects/object-path'
import { BUILT_IN_RESOURCES } from '../../session/objects/other-kinds'
import type { Session } from '../../session/owners/session'
import { kubectlNamespace } from './kubectl-namespace'
import type { LocatedObject } from './objects'

/** Fetches the live objects that a dry-run delete found, keyed by API path. */
export async function fetchLiveObjects(
  { engine }: Session,
  outcomes: readonly ObjectOutcome[],
): Promise<ReadonlyMap<string, KubeObject>> {
  const paths = outcomes.flatMap(({ path, operation }) => (path && operation ? [path] : []))
  const responses = await Promise.all(
    paths.map((path) => engine.transport.send<KubeObject>({ method: 'GET', path })),
  )
  return new Map(
    responses.flatMap(({ status, body }, index) =>
      status === 200 ? [[paths[index] as string, body as KubeObject] as const] : [],
    ),
  )
}

/** Lists the objects that a dry-run delete found, each with its dependents, and asks the user. */
export function confirmDeletion(
  session: Session,
  outcomes: readonly ObjectOutcome[],
  found: ReadonlyMap<string, KubeObject>,
): Promise<Consent> {
  const watched = watchedObjects(session)
  const targets = outcomes.flatMap(({ name = '', path = '' }) => {
    const live = found.get(path)
    if (!live) return []
    const owned = countDependents(live, watched).map(formatKindCount).join(', ')
    return {
      name: name + namespaceSuffix(session.cluster, path),
      detail: owned && `and its ${owned}`,
    }
  })
  const missingCount = outcomes.length - targets.length
  const missing = `${missingCount} of its objects ${missingCount === 1 ? "isn't" : "aren't"}`
  const submitLabel = `Delete ${formatCount(targets.length, 'object')}`
  const text = `The manifest stays in the editor.${missingCount > 0 ? ` ${missing} in the cluster.` : ''}`
  const question = { title: `${submitLabel}?`, submitLabel, text, targets }
  return confirmDataLoss(session, { deleted: [...found.values()] }, question)
}

/** Asks the user if an Apply destroys data. The object at the API path `recreated` is left out. */
export function confirmApply(
  session: Session,
  objects: readonly LocatedObject[],
  recreated?: string,
): Promise<Consent> {
  const written = objects
    .flatMap(({ value }) => withNamespace(session, value) ?? [])
    .filter((manifest) => pathOf(manifest) !== recreated)
    .map((manifest) => afterApply(findListed(session.cluster, manifest), manifest))
  return confirmDataLoss(session, { written }, APPLY_QUESTION)
}

/** Gives a manifest the namespace that kubectl will use. Undefined unless it names a built-in object. */
function withNamespace(session: Session, value: LocatedObject['value']): KubeObject | undefined {
  const { apiVersion, kind = '', metadata } = value as Partial<KubeObject>
  const resource = BUILT_IN_RESOURCES.get(kind)
  if (!resource || typeof apiVersion !== 'string' || !metadata?.name) return undefined
  const namespace = resource.namespaced
    ? metadata.namespace || kubectlNamespace(session)
    : undefined
  return { ...value, metadata: { ...metadata, namespace } }
}

/** Merges a manifest into its live object. A field of the spec that has left the text is removed. */
function afterApply(live: KubeObject | undefined, manifest: KubeObject): KubeObject {
  if (!live) return manifest
  const applied = fieldOf(lastApplied(live), 'spec')
  const removals = Object.keys(isPlainObject(applied) ? applied : {}).map((name) => [name, null])
  const unwritten = applyMergePatch(live, { spec: Object.fromEntries(removals) })
  return applyMergePatch(unwritten, manifest) as KubeObject
}
