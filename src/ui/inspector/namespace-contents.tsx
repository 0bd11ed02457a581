import { useEffect, useState } from 'react'
import type { ListMeta } from '#engine/api/generated/meta-v1'
import type { KubeObject, ResourceRef } from '#engine/api/object'
import { resourcePath } from '#engine/api/object'
import type { Transport } from '#engine/client/transport'
import { Button } from '../base/controls/button'
import { describeApiError, isSuccess } from '../commands/requests'
import { accessTo } from '../session/objects/kind-access'
import { customKindOf } from '../session/objects/lazy-reflectors'
import { pluralOf } from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import { Hint, Section } from './parts'
import { ObjectList, plural } from './relations'

const KINDS: readonly (readonly [kind: string, group: string, version: string])[] = [
  ['Deployment', 'apps', 'v1'],
  ['StatefulSet', 'apps', 'v1'],
  ['DaemonSet', 'apps', 'v1'],
  ['ReplicaSet', 'apps', 'v1'],
  ['CronJob', 'batch', 'v1'],
  ['Job', 'batch', 'v1'],
  ['Pod', '', 'v1'],
  ['Service', '', 'v1'],
  ['EndpointSlice', 'discovery.k8s.io', 'v1'],
  ['Ingress', 'networking.k8s.io', 'v1'],
  ['Gateway', 'gateway.networking.k8s.io', 'v1'],
  ['HTTPRoute', 'gateway.networking.k8s.io', 'v1'],
  ['NetworkPolicy', 'networking.k8s.io', 'v1'],
  ['ConfigMap', '', 'v1'],
  ['Secret', '', 'v1'],
  ['ServiceAccount', '', 'v1'],
  ['Role', 'rbac.authorization.k8s.io', 'v1'],
  ['RoleBinding', 'rbac.authorization.k8s.io', 'v1'],
  ['PersistentVolumeClaim', '', 'v1'],
  ['HorizontalPodAutoscaler', 'autoscaling', 'v2'],
  ['PodDisruptionBudget', 'policy', 'v1'],
  ['ResourceQuota', '', 'v1'],
  ['LimitRange', '', 'v1'],
  ['Lease', 'coordination.k8s.io', 'v1'],
]

interface Group {
  readonly kind: string
  readonly objects: readonly KubeObject[]
  /** Whether the namespace has more objects of this kind than `objects`. */
  readonly hasMore?: boolean
  /** Why the list request failed. Undefined if it succeeded. */
  readonly error?: string
}

const PAGE_OBJECTS_MAX = 500
const SKIPPED = 'It leaves out the custom kinds that the page has not loaded.'

const RESOURCES = KINDS.map(
  ([kind, group, version]): ResourceRef => ({
    group,
    version,
    resource: pluralOf(kind),
    kind,
    namespaced: true,
  }),
)

async function listKind(transport: Transport, namespace: string, ref: ResourceRef): Promise<Group> {
  const { kind, group, version } = ref
  const response = await transport.send({
    method: 'GET',
    path: resourcePath(ref, { namespace }),
    query: { limit: String(PAGE_OBJECTS_MAX) },
  })
  // The Gateway API's resources exist only while their CustomResourceDefinitions do.
  if (response.status === 404) return { kind, objects: [] }
  if (!isSuccess(response)) return { kind, objects: [], error: describeApiError(response) }
  const apiVersion = group === '' ? version : `${group}/${version}`
  const { items, metadata } = response.body as {
    readonly items: readonly KubeObject[]
    readonly metadata?: ListMeta
  }
  const objects = items.map((item) => ({ ...item, apiVersion, kind }))
  return { kind, objects, hasMore: Boolean(metadata?.continue) }
}

/**
 * Lists a namespace's objects of the common and the custom kinds. The list is a snapshot, reloaded by the Refresh
 * button.
 */
export function NamespaceContents({ namespace }: { readonly namespace: string }) {
  const { engine, cluster } = useSession()
  const [groups, setGroups] = useState<readonly Group[]>()
  const [refreshCount, setRefreshCount] = useState(0)
  useEffect(() => {
    let closed = false
    const custom = cluster.definitions.all().flatMap((definition) => customKindOf(definition) ?? [])
    const all = [...RESOURCES, ...custom]
      .filter(({ namespaced }) => namespaced)
      .map(async (ref): Promise<Group> => {
        const { state } = accessTo(cluster.access.get(), ref)
        if (state === 'notServed') return { kind: ref.kind, objects: [] }
        // A real cluster can have hundreds of custom kinds, which would each take a request.
        if (state === 'skipped' && 'definition' in ref)
          return { kind: ref.kind, objects: [], error: SKIPPED }
        return listKind(engine.transport, namespace, ref)
      })
    void Promise.all(all).then((found) => {
      if (!closed && refreshCount >= 0) setGroups(found)
    })
    return () => {
      closed = true
    }
  }, [engine, cluster, namespace, refreshCount])
  const error = groups?.find((group) => group.error !== undefined)?.error
  const listed = groups?.filter(({ objects }) => objects.length > 0)
  return (
    <Section
      title="Objects"
      aside={
        <Button className="h-6 px-2 text-xs" onClick={() => setRefreshCount(refreshCount + 1)}>
          Refresh
        </Button>
      }
    >
      {groups === undefined && <Hint>Loading…</Hint>}
      {error !== undefined && <Hint>The list is incomplete. {error}</Hint>}
      {error === undefined && listed?.length === 0 && <Hint>No objects</Hint>}
      {listed?.map(({ kind, objects, hasMore }) => (
        <details
          key={`${objects[0]?.apiVersion} ${kind}`}
          data-testid="contents"
          data-kind={kind}
          className="py-0.5"
        >
          <summary className="text-[13px]">
            {hasMore && 'More than '}
            {objects.length} {objects.length === 1 ? kind : plural(kind)}
          </summary>
          <div className="py-1 pl-3.5">
            <ObjectList objects={objects} what={plural(kind)} />
          </div>
        </details>
      ))}
    </Section>
  )
}
