import type { KubeObject } from '../../../api/object'
import type { ObjectOutcome } from '../../../client/connection'
import { countDependents, type KindCount } from '../../commands/objects/dependents'
import { watchedObjects } from '../../kinds/cluster/related'
import type { Session } from '../../session/owners/session'

/**
 * One object of the manifest in a delete preview, with the objects that would be deleted along with
 * it.
 */
export interface DeletionTarget {
  readonly name: string
  readonly exists: boolean
  /** The object's dependents, counted by kind. For a Namespace, the objects in it. */
  readonly dependents: readonly KindCount[]
}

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

/**
 * Counts what a cascading delete of each object would remove. Only the kinds
 * that the page watches are counted.
 */
export function previewDeletion(
  session: Session,
  outcomes: readonly ObjectOutcome[],
  found: ReadonlyMap<string, KubeObject>,
): readonly DeletionTarget[] {
  const watched = watchedObjects(session)
  return outcomes.map(({ name = '', path = '' }) => {
    const live = found.get(path)
    if (!live) return { name, exists: false, dependents: [] }
    return { name, exists: true, dependents: countDependents(live, watched) }
  })
}
