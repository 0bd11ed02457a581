// Watches the kinds that the first screen doesn't need: RBAC, admission, volumes and custom resources.
import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import { type KubeObject, keyOf, type ResourceRef } from '#engine/api/object'
import {
  CSIDRIVERS,
  CUSTOMRESOURCEDEFINITIONS,
  PERSISTENTVOLUMES,
  STORAGECLASSES,
  VOLUMEATTACHMENTS,
} from '#engine/api/resources'
import type { ClusterStore, ReflectorFactory } from './cluster-store'
import { type CustomKindInfo, customKinds, kindOfPlural, pluralOf } from './object-path'
import type { ObjectTable } from './table'

type Tables = Pick<
  ClusterStore,
  | 'definitions'
  | 'customObjects'
  | 'policyObjects'
  | 'persistentVolumes'
  | 'volumeAttachments'
  | 'storageClasses'
  | 'csiDrivers'
>

interface Closable {
  close(): void
}

const RBAC = 'rbac.authorization.k8s.io'
const ADMISSION = 'admissionregistration.k8s.io'

/** The kinds in `ClusterStore.policyObjects`. */
export const POLICY_RESOURCES: readonly ResourceRef[] = [
  ['', 'ServiceAccount'],
  [RBAC, 'Role'],
  [RBAC, 'RoleBinding'],
  [RBAC, 'ClusterRole'],
  [RBAC, 'ClusterRoleBinding'],
  [ADMISSION, 'MutatingAdmissionPolicy'],
  [ADMISSION, 'MutatingAdmissionPolicyBinding'],
  [ADMISSION, 'MutatingWebhookConfiguration'],
  [ADMISSION, 'ValidatingAdmissionPolicy'],
  [ADMISSION, 'ValidatingAdmissionPolicyBinding'],
  [ADMISSION, 'ValidatingWebhookConfiguration'],
].map(([group = '', kind = '']) => {
  const namespaced = /^(ServiceAccount|Role|RoleBinding)$/.test(kind)
  return { group, version: 'v1', kind, resource: pluralOf(kind), namespaced }
})

/** The most custom kinds that the page watches, unless its factory watches them on demand. */
const CUSTOM_KINDS_MAX = 200

/** Fills the lazy tables. Each established CRD has a reflector for as long as it exists. */
export function reflectLazily(factory: ReflectorFactory, tables: Tables): Closable {
  const { definitions, customObjects, policyObjects } = tables
  const reflectors = new Map<string, Closable>()
  const unsubscribe = definitions.subscribe(() => {
    const kinds = definitions.all().flatMap((definition) => customKindOf(definition) ?? [])
    const watched = factory.load ? kinds : kinds.slice(0, CUSTOM_KINDS_MAX)
    const wanted = new Map(watched.map((kind) => [idOf(kind), kind]))
    for (const [id, reflector] of reflectors) {
      if (wanted.has(id)) continue
      reflector.close()
      reflectors.delete(id)
    }
    for (const [id, kind] of wanted) {
      customKinds.set(`${kind.group}/${kind.kind}`, kind)
      if (!reflectors.has(id)) reflectors.set(id, reflectInto(factory, kind, customObjects))
    }
  })
  const permanent = [
    factory.reflect({ resource: CUSTOMRESOURCEDEFINITIONS, sink: definitions }),
    factory.reflect({ resource: PERSISTENTVOLUMES, sink: tables.persistentVolumes }),
    factory.reflect({ resource: VOLUMEATTACHMENTS, sink: tables.volumeAttachments }),
    factory.reflect({ resource: STORAGECLASSES, sink: tables.storageClasses }),
    factory.reflect({ resource: CSIDRIVERS, sink: tables.csiDrivers }),
    ...POLICY_RESOURCES.map((resource) => reflectInto(factory, resource, policyObjects)),
  ]
  return {
    close() {
      unsubscribe()
      for (const reflector of [...permanent, ...reflectors.values()]) reflector.close()
    },
  }
}

/** Identifies a custom kind's reflector. A new generation can change the objects' defaults. */
function idOf({ definition: { metadata } }: CustomKindInfo): string {
  return `${metadata.uid}/${metadata.generation}`
}

/**
 * Returns the kind that a CRD defines, in its storage version if that is served, because that needs
 * no conversion. Undefined if nothing is served, and for the Gateway API, which has its own tables.
 */
export function customKindOf(definition: CustomResourceDefinition): CustomKindInfo | undefined {
  const { group, names, scope, versions } = definition.spec
  const served = versions.filter((version) => version.served)
  const version = served.find(({ storage }) => storage) ?? served[0]
  const isEstablished = definition.status?.conditions?.some(
    ({ type, status }) => type === 'Established' && status === 'True',
  )
  const isGatewayApi = group === 'gateway.networking.k8s.io' && kindOfPlural(names.plural)
  if (!version || !isEstablished || isGatewayApi) return undefined
  const { kind, plural: resource } = names
  const namespaced = scope === 'Namespaced'
  return { group, version: version.name, kind, resource, namespaced, definition }
}

/** Keeps one kind's objects in a table that several kinds share. Closing removes them. */
export function reflectInto(
  factory: ReflectorFactory,
  resource: ResourceRef,
  table: ObjectTable,
): Closable {
  const objects = new Map<string, KubeObject>()
  const remove = (object: KubeObject, isWatchEvent?: boolean) => {
    objects.delete(keyOf(object))
    table.remove(object, isWatchEvent)
  }
  const retain = (keys: ReadonlySet<string>) => {
    for (const [key, object] of objects) if (!keys.has(key)) remove(object)
  }
  const put = (object: KubeObject, isWatchEvent?: boolean) => {
    objects.set(keyOf(object), object)
    table.put(object, isWatchEvent)
  }
  const reflector = factory.reflect({ resource, sink: { put, remove, retain } })
  return {
    close() {
      reflector.close()
      retain(new Set())
    },
  }
}
