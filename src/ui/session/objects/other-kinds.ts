// Watches the kinds that a user can create, but that only the App view shows.
import { API_GROUPS } from '#engine/api/machinery/discovery'
import type { ResourceRef } from '#engine/api/object'
import {
  BACKENDTLSPOLICIES,
  GATEWAYCLASSES,
  GATEWAYS,
  GRPCROUTES,
  HTTPROUTES,
  REFERENCEGRANTS,
} from '#engine/api/resources'
import { perSession } from '../owners/stores'
import { reflectInto } from './lazy-reflectors'

/** The built-in kinds in their preferred versions, and those of the Gateway API, by kind. */
export const BUILT_IN_RESOURCES: ReadonlyMap<string, ResourceRef> = new Map(
  [
    ...API_GROUPS.flatMap(({ name: group, versions }) => {
      const { version, resources } = versions[0]!
      return resources.map(({ name, kind, namespaced }) => ({
        group,
        version,
        resource: name,
        kind,
        namespaced,
      }))
    }),
    GATEWAYCLASSES,
    GATEWAYS,
    HTTPROUTES,
    GRPCROUTES,
    REFERENCEGRANTS,
    BACKENDTLSPOLICIES,
  ].map((resource) => [resource.kind, resource]),
)

const OTHER_KINDS = `APIService BackendTLSPolicy CertificateSigningRequest DeviceClass Endpoints
FlowSchema GatewayClass IngressClass PodTemplate PriorityLevelConfiguration ReferenceGrant ResourceClaim
ResourceClaimTemplate RuntimeClass ServiceCIDR VolumeAttributesClass`.split(/\s+/)

/** Fills `otherObjects` until the session ends. */
export const reflectOtherKinds = perSession(({ cluster, ended }): void => {
  if (ended.aborted) return
  const resources = OTHER_KINDS.flatMap((kind) => BUILT_IN_RESOURCES.get(kind) ?? [])
  const reflectors = resources.map((one) =>
    reflectInto(cluster.reflectors, one, cluster.otherObjects),
  )
  ended.addEventListener('abort', () => {
    for (const reflector of reflectors) reflector.close()
  })
})
