// The fields of each kind that refer to other objects.
import type { StatefulSet } from '../../api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import type { PersistentVolumeClaim, Service, ServiceAccount } from '../../api/generated/core-v1'
import type { Gateway, HTTPRoute } from '../../api/generated/gateway-v1'
import type { Ingress, IngressBackend, NetworkPolicy } from '../../api/generated/networking-v1'
import type { PodDisruptionBudget } from '../../api/generated/policy-v1'
import type { RoleBinding } from '../../api/generated/rbac-v1'
import { usesSelector } from '../../api/networking/service-selector'
import type { KubeObject } from '../../api/object'
import type { FieldPath } from '../../lab/diagnosis/diagnosis'
import { typeOf } from './object-type'
import { podSpecReferences } from './pod-spec-references'
import { templateOf } from './pod-template'
import {
  itemsAt,
  type NameReference,
  partAt,
  type Reference,
  type ReferencedPart,
} from './reference'

type References = Iterable<Reference>

export function referencesOf(object: KubeObject): References {
  const template = templateOf(object)
  if (template?.spec) {
    const { spec, path } = template
    // A StatefulSet's claim template replaces the volume of the same name.
    const claims = (object as StatefulSet).spec?.volumeClaimTemplates ?? []
    const volumes = (spec.volumes ?? []).map((volume) =>
      claims.some(({ metadata }) => metadata?.name === volume.name)
        ? { name: volume.name }
        : volume,
    )
    return podSpecReferences({ ...spec, volumes }, [...path, 'spec'])
  }
  switch (typeOf(object)) {
    case 'Service':
      return serviceReferences(object as Service)
    case 'Ingress':
      return ingressReferences(object as Ingress)
    case 'Gateway':
      return gatewayReferences(object as Gateway)
    case 'HTTPRoute':
    case 'GRPCRoute':
      return routeReferences(object as HTTPRoute)
    case 'RoleBinding':
    case 'ClusterRoleBinding':
      return bindingReferences(object as RoleBinding)
    case 'HorizontalPodAutoscaler': {
      const target = (object as HorizontalPodAutoscaler).spec?.scaleTargetRef
      const path = ['spec', 'scaleTargetRef', 'name']
      return target?.kind
        ? [{ relation: 'scales', type: typeOf(target), name: target.name, path }]
        : []
    }
    case 'PodDisruptionBudget': {
      const selector = (object as PodDisruptionBudget).spec?.selector
      return selector ? [{ relation: 'protects', selector, path: ['spec', 'selector'] }] : []
    }
    case 'NetworkPolicy': {
      const selector = (object as NetworkPolicy).spec?.podSelector ?? {}
      return [{ relation: 'isolates', selector, path: ['spec', 'podSelector'] }]
    }
    case 'PersistentVolumeClaim': {
      const { volumeName, storageClassName } = (object as PersistentVolumeClaim).spec ?? {}
      return [
        { ...weak('PersistentVolume', volumeName, ['spec', 'volumeName']), namespace: '' },
        { ...weak('StorageClass', storageClassName, ['spec', 'storageClassName']), namespace: '' },
      ]
    }
    case 'ServiceAccount':
      return itemsAt((object as ServiceAccount).imagePullSecrets, 'imagePullSecrets').map(
        ([{ name }, at]) => weak('Secret', name, [...at, 'name']),
      )
    default:
      return []
  }
}

function weak(type: string, name: string | undefined, path: FieldPath): NameReference {
  return { relation: 'uses', type, name, path, isWeak: true }
}

/** Formats a Service's ports, such as `:80 → 8080`. */
export function portMappings({ spec }: Service): string {
  const ports = (spec?.ports ?? []).filter(({ port }) => port)
  const texts = ports.map(({ port, targetPort }) => `:${port} → ${targetPort || port}`)
  return [...new Set(texts)].join(', ')
}

function* serviceReferences(service: Service): References {
  const { selector: matchLabels = {}, ports } = service.spec ?? {}
  if (!usesSelector(service)) return
  // A container can listen on a port that it doesn't declare, so only a name can be wrong.
  const parts = itemsAt(ports, 'spec', 'ports').flatMap(([{ targetPort }, path]) =>
    typeof targetPort === 'string' ? partAt('port', targetPort, [...path, 'targetPort']) : [],
  )
  const path = ['spec', 'selector']
  yield {
    relation: 'selects',
    selector: { matchLabels },
    label: portMappings(service),
    parts,
    path,
  }
}

function* ingressReferences({ spec }: Ingress): References {
  for (const [{ host = '', http }, rule] of itemsAt(spec?.rules, 'spec', 'rules')) {
    for (const [{ backend, path = '/' }, at] of itemsAt(http?.paths, ...rule, 'http', 'paths')) {
      yield* backendReferences(backend, `${host}${path}`, [...at, 'backend'])
    }
  }
  yield* backendReferences(spec?.defaultBackend, 'default backend', ['spec', 'defaultBackend'])
  for (const [{ secretName: name }, at] of itemsAt(spec?.tls, 'spec', 'tls')) {
    yield { relation: 'uses', type: 'Secret', name, label: 'for TLS', path: [...at, 'secretName'] }
  }
}

function* backendReferences(
  backend: IngressBackend | undefined,
  label: string,
  at: FieldPath,
): References {
  const { name, port } = backend?.service ?? {}
  // For the AWS Load Balancer Controller, such a backend names an annotation instead of a Service.
  if (port?.name === 'use-annotation') return
  const field = port?.name ? 'name' : 'number'
  const parts = partAt('port', port?.[field], [...at, 'service', 'port', field]).map(
    (part): ReferencedPart => ({ ...part, isIngressBackend: true }),
  )
  yield {
    relation: 'routes',
    type: 'Service',
    name,
    label,
    parts,
    path: [...at, 'service', 'name'],
  }
}

interface GatewayReference {
  readonly group?: string | undefined
  readonly kind?: string | undefined
  readonly namespace?: string | undefined
  readonly name: string
}

function gatewayTarget(reference: GatewayReference, defaultKind: string, at: FieldPath) {
  const { group = '', kind, namespace, name } = reference
  const type = typeOf({ apiVersion: `${group}/v1`, kind: kind || defaultKind })
  return { type, namespace, name, path: [...at, 'name'] }
}

function* gatewayReferences({ spec }: Gateway): References {
  for (const [{ tls }, listener] of itemsAt(spec?.listeners, 'spec', 'listeners')) {
    for (const [secret, at] of itemsAt(
      tls?.certificateRefs,
      ...listener,
      'tls',
      'certificateRefs',
    )) {
      yield { ...gatewayTarget(secret, 'Secret', at), relation: 'uses', label: 'for TLS' }
    }
  }
}

function* routeReferences({ spec }: HTTPRoute): References {
  const relation = 'routes'
  for (const [parent, at] of itemsAt(spec?.parentRefs, 'spec', 'parentRefs')) {
    const target = gatewayTarget(parent, 'Gateway', at)
    const parts = [
      ...partAt('listener', parent.sectionName, [...at, 'sectionName']),
      ...partAt('port', parent.port, [...at, 'port']),
    ]
    const label = spec.hostnames?.join(', ') ?? ''
    if (target.type === 'Gateway') yield { ...target, relation, label, parts }
  }
  for (const [{ matches = [], backendRefs = [] }, rule] of itemsAt(spec?.rules, 'spec', 'rules')) {
    const paths = [...new Set(matches.map(({ path }) => path?.value ?? '/'))].join(', ') || '/'
    for (const [backend, at] of itemsAt(backendRefs, ...rule, 'backendRefs')) {
      const label = backendRefs.length > 1 ? `${paths} (weight ${backend.weight ?? 1})` : paths
      const parts = partAt('port', backend.port, [...at, 'port'])
      yield { ...gatewayTarget(backend, 'Service', at), relation, label, parts }
    }
  }
}

function* bindingReferences({ subjects, roleRef }: RoleBinding): References {
  const relation = 'grants'
  for (const [{ kind: type, namespace, name }, at] of itemsAt(subjects, 'subjects')) {
    // Users and groups aren't API objects.
    if (type !== 'ServiceAccount') continue
    yield { relation, type, namespace: namespace || undefined, name, path: [...at, 'name'] }
  }
  const { kind: type, name } = roleRef
  const path = ['roleRef', 'name']
  if (type === 'Role') yield { relation, type, name, path }
  if (type === 'ClusterRole') yield { relation, type, namespace: '', name, path }
}
