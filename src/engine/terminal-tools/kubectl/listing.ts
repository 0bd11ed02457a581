// Reports what `get` and `describe` have printed. It reads only responses that kubectl already has.

import { type KubeObject, type ResourceRef, resourcePath } from '../../api/object'
import type { Table } from '../../api/tables/table'
import type { CliFailure } from '../cobra/failure'
import type { Call } from './call'
import { ServerFailure } from './failure'

/** Reports the objects of responses, each of which is a Table, a list or one object. */
export function reportPrinted(
  { env }: Call,
  resource: ResourceRef,
  responses: readonly (Table | KubeObject)[],
): void {
  if (!env.onListing) return
  const paths = responses.flatMap(objectsIn).map(({ metadata }) => resourcePath(resource, metadata))
  if (paths.length > 0) env.onListing({ paths })
}

function objectsIn(response: Table | KubeObject): readonly KubeObject[] {
  if (response.kind !== 'Table')
    return (response as { items?: readonly KubeObject[] }).items ?? [response as KubeObject]
  return ((response as Table).rows ?? []).flatMap(({ object }) => (object as KubeObject) ?? [])
}

/** Reports that a command found nothing, unless it looked in all namespaces or a request was refused. */
export function reportMiss(
  call: Call,
  targets: readonly { readonly resource: ResourceRef; readonly name?: string }[],
  failures: readonly CliFailure[],
): void {
  if (call.flags.is('all-namespaces') || call.flags.has('filename') || call.flags.has('kustomize'))
    return
  if (!failures.every((failure) => failure instanceof ServerFailure && failure.isNotFound)) return
  const sought = targets.flatMap(({ resource: { kind, resource, namespaced }, name }) =>
    namespaced ? { kind, resource, name } : [],
  )
  call.env.onListing?.({ paths: [], miss: { namespace: call.namespace, sought } })
}
