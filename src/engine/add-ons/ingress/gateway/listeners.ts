import { gatewayGroup } from '../../../api/gateway-group'
import type { Gateway, Listener, RouteGroupKind } from '../../../api/generated/gateway-v1'
import type { Certificate } from '../../../api/pki/certificate'
import { type GatewayCondition, type GatewaySnapshot, isGranted, verdict } from './snapshot'

/** A Gateway's listener with the results of its validation. */
export interface ValidatedListener {
  readonly listener: Listener
  readonly kinds: readonly RouteGroupKind[]
  readonly certificates: readonly Certificate[]
  readonly verdicts: readonly GatewayCondition[]
  /** Whether the listener is valid and serves requests. */
  readonly isProgrammed: boolean
}

const supportedKinds = ['HTTPRoute', 'GRPCRoute']
const supportedProtocols = ['HTTP', 'HTTPS']

/** Validates the listeners of a Gateway and computes their status conditions. */
export function validateListeners(
  gateway: Gateway,
  snapshot: GatewaySnapshot,
): readonly ValidatedListener[] {
  const { listeners } = gateway.spec
  return listeners.map((listener) => validateListener(listener, gateway, snapshot, listeners))
}

function validateListener(
  listener: Listener,
  gateway: Gateway,
  snapshot: GatewaySnapshot,
  all: readonly Listener[],
): ValidatedListener {
  const { port, protocol, allowedRoutes } = listener
  const isSupported = supportedProtocols.includes(protocol)
  const accepted = isSupported
    ? verdict('Accepted', true, 'Accepted', 'Listener is accepted')
    : verdict('Accepted', false, 'UnsupportedProtocol', `Protocol ${protocol} is not supported`)
  const conflicting = all.find((other) => other.port === port && other.protocol !== protocol)
  const conflicted = conflicting
    ? verdict(
        'Conflicted',
        true,
        'ProtocolConflict',
        `Port ${port} has protocol ${conflicting.protocol}`,
      )
    : verdict('Conflicted', false, 'NoConflicts', 'No conflicts')
  const requestedKinds = allowedRoutes?.kinds ?? []
  const unsupportedKind = requestedKinds.find(
    ({ group = gatewayGroup, kind }) => group !== gatewayGroup || !supportedKinds.includes(kind),
  )
  const kinds = isSupported
    ? supportedKinds
        .filter(
          (kind) =>
            requestedKinds.length === 0 ||
            requestedKinds.some((routeGroupKind) => routeGroupKind.kind === kind),
        )
        .map((kind) => ({ group: gatewayGroup, kind }))
    : []
  const { certificates, error } = certificatesOf(listener, gateway, snapshot)
  const resolved = unsupportedKind
    ? verdict(
        'ResolvedRefs',
        false,
        'InvalidRouteKinds',
        `Kind ${unsupportedKind.kind} is not supported`,
      )
    : (error ?? verdict('ResolvedRefs', true, 'ResolvedRefs', 'All references are resolved'))
  const isProgrammed = isSupported && !conflicting && !error && kinds.length > 0
  const programmed = isProgrammed
    ? verdict('Programmed', true, 'Programmed', 'Listener is programmed')
    : verdict('Programmed', false, 'Invalid', 'Listener is invalid')
  const verdicts = [accepted, programmed, resolved, conflicted]
  return { listener, kinds, certificates, verdicts, isProgrammed }
}

function certificatesOf(
  { protocol, tls }: Listener,
  { metadata }: Gateway,
  snapshot: GatewaySnapshot,
): { readonly certificates: readonly Certificate[]; readonly error?: GatewayCondition } {
  if (protocol !== 'HTTPS') return { certificates: [] }
  const certificates: Certificate[] = []
  const gatewayNamespace = metadata.namespace ?? ''
  const fail = (reason: string, message: string) => ({
    certificates,
    error: verdict('ResolvedRefs', false, reason, message),
  })
  for (const {
    group = '',
    kind = 'Secret',
    name,
    namespace = gatewayNamespace,
  } of tls?.certificateRefs ?? []) {
    const key = `${namespace}/${name}`
    if (group !== '' || kind !== 'Secret') {
      return fail('InvalidCertificateRef', `${kind} ${key} can't hold a certificate`)
    }
    if (
      !isGranted(
        snapshot,
        { kind: 'Gateway', namespace: gatewayNamespace },
        { group, kind, name, namespace },
      )
    ) {
      return fail('RefNotPermitted', `Secret ${key} is not permitted by any ReferenceGrant`)
    }
    const found = snapshot.certificate(key)
    if (!found) return fail('InvalidCertificateRef', `Secret ${key} does not exist or is invalid`)
    certificates.push(found)
  }
  return certificates.length > 0
    ? { certificates }
    : fail('InvalidCertificateRef', 'There is no certificate')
}
