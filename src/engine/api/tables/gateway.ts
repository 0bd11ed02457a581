// Table printers for the Gateway API, after the `additionalPrinterColumns` of its CRDs.
import type { Gateway, GatewayClass, GRPCRoute, HTTPRoute } from '../generated/gateway-v1'
import type { Condition } from '../generated/meta-v1'
import { AGE, age, NAME, NAME_AND_AGE, type Printer, printer, text, wide } from './column'

const statusOf = (conditions: readonly Condition[] | undefined, type: string) =>
  conditions?.find((condition) => condition.type === type)?.status ?? ''

const CLASS = printer<GatewayClass>(
  [
    NAME,
    text('Controller', 'Which controller serves Gateways of the class.'),
    text('Accepted', 'Whether the controller takes the class.'),
    AGE,
    wide(text('Description', 'What the class is for.')),
  ],
  (gatewayClass, now) => [
    gatewayClass.metadata.name,
    gatewayClass.spec.controllerName,
    statusOf(gatewayClass.status?.conditions, 'Accepted'),
    age(gatewayClass, now),
    gatewayClass.spec.description ?? '',
  ],
)

const GATEWAY = printer<Gateway>(
  [
    NAME,
    text('Class', 'The class that the Gateway is of.'),
    text('Address', 'Where it listens.'),
    text('Programmed', 'Whether it serves what its spec asks for.'),
    AGE,
  ],
  (gateway, now) => [
    gateway.metadata.name,
    gateway.spec.gatewayClassName,
    gateway.status?.addresses?.[0]?.value ?? '',
    statusOf(gateway.status?.conditions, 'Programmed'),
    age(gateway, now),
  ],
)

const ROUTE = printer<HTTPRoute | GRPCRoute>(
  [NAME, text('Hostnames', 'The hosts that the route is for.'), AGE],
  (route, now) => {
    const { hostnames } = route.spec ?? {}
    return [route.metadata.name, hostnames ? JSON.stringify(hostnames) : '', age(route, now)]
  },
)

export const GATEWAY_PRINTERS: { readonly [kind: string]: Printer } = {
  'gateway.networking.k8s.io/GatewayClass': CLASS,
  'gateway.networking.k8s.io/Gateway': GATEWAY,
  'gateway.networking.k8s.io/HTTPRoute': ROUTE,
  'gateway.networking.k8s.io/GRPCRoute': ROUTE,
  'gateway.networking.k8s.io/ReferenceGrant': NAME_AND_AGE,
  'gateway.networking.k8s.io/BackendTLSPolicy': NAME_AND_AGE,
}
