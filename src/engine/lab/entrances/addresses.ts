// Reads the external addresses and the backends of the objects that let requests into a cluster.
import type { Service } from '../../api/generated/core-v1'
import type { Gateway, GRPCRoute, HTTPRoute } from '../../api/generated/gateway-v1'
import type { Ingress } from '../../api/generated/networking-v1'

/** Returns the IP addresses or DNS names of a Service's load balancers. */
export const balancerAddresses = ({ status }: Service): readonly string[] =>
  (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, hostname }) => ip ?? hostname ?? [])

/** Returns the names of an Ingress's backend Services. */
export function ingressServices({ spec }: Ingress): readonly string[] {
  const paths = (spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? [])
  const backends = [...paths.map(({ backend }) => backend), spec?.defaultBackend]
  return [...new Set(backends.flatMap((backend) => backend?.service?.name ?? []))]
}

export function ingressAddresses({ status }: Ingress): readonly string[] {
  return (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? '')
}

export function gatewayAddresses({ status }: Gateway): readonly string[] {
  return (status?.addresses ?? []).map(({ value }) => value)
}

/** Returns a route's backend Services, as `namespace/name`. */
export function routeServices({ metadata, spec }: HTTPRoute | GRPCRoute): readonly string[] {
  const rules: readonly {
    readonly backendRefs?: readonly { name: string; namespace?: string }[]
  }[] = spec?.rules ?? []
  const refs = rules.flatMap(({ backendRefs = [] }) => backendRefs)
  return [
    ...new Set(refs.map(({ name, namespace = metadata.namespace }) => `${namespace}/${name}`)),
  ]
}
