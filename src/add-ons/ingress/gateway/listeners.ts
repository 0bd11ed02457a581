import { gatewayGroup } from '../../../api/gateway-group'
import type { Gateway, Listener, RouteGroupKind } from '../../../api/generated/gateway-v1'
import type { Certificate } from '../../../userland/net/network'
import { isGranted, type Verdict, verdict, type World } from './world'

/** A Gateway's listener with the results of its validation. */
export interface Judged {
  readonly listener: Listener
  readonly kinds: readonly RouteGroupKind[]
  readonly certificates: readonly Certificate[]
  readonly verdicts: readonly Verdict[]
  /** Whether the listener is valid and serves requests. */
  readonly isProgrammed: boolean
}

const served = ['HTTPRoute', 'GRPCRoute']
const protocols = ['HTTP', 'HTTPS']

/** Validates the listeners of a Gateway and computes their status conditions. */
export function judgeListeners(gateway: Gateway, world: World): readonly Judged[] {
  const { listeners } = gateway.spec
  return listeners.map((listener) => judge(listener, gateway, world, listeners))
}

function judge(
  listener: Listener,
  gateway: Gateway,
  world: World,
  all: readonly Listener[],
): Judged {
  const { port, protocol, allowedRoutes } = listener
  const isServed = protocols.includes(protocol)
  const accepted = isServed
    ? verdict('Accepted', true, 'Accepted', 'Listener is accepted')
    : verdict('Accepted', false, 'UnsupportedProtocol', `Protocol ${protocol} is not supported`)
  const rival = all.find((other) => other.port === port && other.protocol !== protocol)
  const conflicted = rival
    ? verdict('Conflicted', true, 'ProtocolConflict', `Port ${port} has protocol ${rival.protocol}`)
    : verdict('Conflicted', false, 'NoConflicts', 'No conflicts')
  const asked = allowedRoutes?.kinds ?? []
  const wrong = asked.find(
    ({ group = gatewayGroup, kind }) => group !== gatewayGroup || !served.includes(kind),
  )
  const kinds = isServed
    ? served
        .filter((kind) => asked.length === 0 || asked.some((one) => one.kind === kind))
        .map((kind) => ({ group: gatewayGroup, kind }))
    : []
  const { certificates, fault } = certificatesOf(listener, gateway, world)
  const resolved = wrong
    ? verdict('ResolvedRefs', false, 'InvalidRouteKinds', `Kind ${wrong.kind} is not supported`)
    : (fault ?? verdict('ResolvedRefs', true, 'ResolvedRefs', 'All references are resolved'))
  const isProgrammed = isServed && !rival && !fault && kinds.length > 0
  const programmed = isProgrammed
    ? verdict('Programmed', true, 'Programmed', 'Listener is programmed')
    : verdict('Programmed', false, 'Invalid', 'Listener is invalid')
  const verdicts = [accepted, programmed, resolved, conflicted]
  return { listener, kinds, certificates, verdicts, isProgrammed }
}

function certificatesOf(
  { protocol, tls }: Listener,
  { metadata }: Gateway,
  world: World,
): { readonly certificates: readonly Certificate[]; readonly fault?: Verdict } {
  if (protocol !== 'HTTPS') return { certificates: [] }
  const certificates: Certificate[] = []
  const own = metadata.namespace ?? ''
  const fail = (reason: string, message: string) => ({
    certificates,
    fault: verdict('ResolvedRefs', false, reason, message),
  })
  for (const { group = '', kind = 'Secret', name, namespace = own } of tls?.certificateRefs ?? []) {
    const key = `${namespace}/${name}`
    if (group !== '' || kind !== 'Secret') {
      return fail('InvalidCertificateRef', `${kind} ${key} can't hold a certificate`)
    }
    if (!isGranted(world, { kind: 'Gateway', namespace: own }, { group, kind, name, namespace })) {
      return fail('RefNotPermitted', `Secret ${key} is not permitted by any ReferenceGrant`)
    }
    const found = world.certificate(key)
    if (!found) return fail('InvalidCertificateRef', `Secret ${key} does not exist or is invalid`)
    certificates.push(found)
  }
  return certificates.length > 0
    ? { certificates }
    : fail('InvalidCertificateRef', 'There is no certificate')
}
