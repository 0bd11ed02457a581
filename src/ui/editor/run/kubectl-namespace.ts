import type { KubeObject } from '../../../api/object'
import type { ObjectOutcome } from '../../../client/connection'
import { partsOfPath } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import type { LocatedObject } from './objects'

const latest = perSession(({ attachment }) => ({
  namespace: attachment?.defaultNamespace ?? 'default',
}))

/**
 * Returns kubectl's default namespace, as inferred from the editor's most recent kubectl command.
 */
export const kubectlNamespace = (session: Session): string => latest(session).namespace

/**
 * Infers the namespace of the current kubeconfig context from the API paths of objects that don't
 * specify a namespace.
 */
export function recordDefaultNamespace(
  session: Session,
  objects: readonly LocatedObject[],
  outcomes: readonly ObjectOutcome[],
): void {
  for (const { index, path = '' } of outcomes) {
    const { metadata } = (objects[index]?.value ?? {}) as Partial<KubeObject>
    const namespace = partsOfPath(path)?.namespace
    if (namespace && metadata && !metadata.namespace) latest(session).namespace = namespace
  }
}
