// BackendTLSPolicy: which backends the proxy reaches over TLS, and which certificates it accepts.
import type { BackendTLSPolicy, Gateway, HTTPBackendRef } from '../../../api/generated/gateway-v1'
import { guessHeader } from '../../../api/machinery/guess-header'
import { type Certificate, parseCertificates } from '../../../api/pki/certificate'
import { matchesHost, verifyCertificate } from '../../../api/pki/verify'
import type { Micros } from '../../../sim/time'
import { compareText } from '../../../std/go-text'
import type { HttpResponse } from '../../../userland/net/network'
import type { AttachmentPlan } from './attach'
import type { BackendTls } from './snapshot'
import { type GatewayCondition, type GatewayRoute, type GatewaySnapshot, verdict } from './snapshot'

/** Returns the `ca.crt` of a ConfigMap or a Secret. */
type ReadCa = (kind: 'ConfigMap' | 'Secret', key: string) => string | undefined

/** Resolves the policies' references, and returns them in order of precedence. */
export function resolvePolicies(all: readonly BackendTLSPolicy[], readCa: ReadCa): BackendTls[] {
  const age = ({ metadata }: BackendTLSPolicy) => `${metadata.creationTimestamp} ${metadata.name}`
  const resolved: BackendTls[] = []
  for (const policy of all.toSorted((a, b) => compareText(age(a), age(b)))) {
    const targets = policy.spec.targetRefs
      .filter(({ group, kind }) => group === '' && kind === 'Service')
      .map(({ name, sectionName = [] }) =>
        [policy.metadata.namespace, name, sectionName].flat().join('/'),
      )
    const winner = resolved.find((other) => other.targets.some((key) => targets.includes(key)))
    const { roots, resolvedRefs } = resolveRoots(policy, readCa)
    const verdicts = [acceptance(policy, roots, winner), resolvedRefs]
    resolved.push({ policy, targets, roots, verdicts })
  }
  return resolved
}

function resolveRoots({ metadata, spec }: BackendTLSPolicy, readCa: ReadCa) {
  let resolvedRefs = verdict('ResolvedRefs', true, 'ResolvedRefs', 'All references are resolved')
  const roots = (spec.validation.caCertificateRefs ?? []).flatMap(({ group, kind, name }) => {
    const key = `${metadata.namespace}/${name}`
    const isSupported = group === '' && (kind === 'ConfigMap' || kind === 'Secret')
    const found = isSupported ? parseCertificates(readCa(kind, key) ?? '') : []
    if (found.length > 0) return found
    const [reason, problem] = isSupported
      ? ['InvalidCACertificateRef', 'does not exist, or has no certificate in ca.crt']
      : ['InvalidKind', 'is neither a ConfigMap nor a Secret']
    resolvedRefs = verdict('ResolvedRefs', false, reason, `${kind} ${key} ${problem}`)
    return []
  })
  return { roots, resolvedRefs }
}

function acceptance(
  { spec }: BackendTLSPolicy,
  roots: readonly Certificate[],
  winner: BackendTls | undefined,
): GatewayCondition {
  const reject = (reason: string, message: string) => verdict('Accepted', false, reason, message)
  const wellKnown = spec.validation.wellKnownCACertificates
  if (winner)
    return reject('Conflicted', `Policy ${winner.policy.metadata.name} has the same target`)
  if (wellKnown && wellKnown !== 'System') return reject('Invalid', `${wellKnown} is not supported`)
  if (!wellKnown && roots.length === 0)
    return reject('NoValidCACertificate', 'No CA certificate is valid')
  return verdict('Accepted', true, 'Accepted', 'Policy is accepted')
}

/** Returns the policies that select a backend. The first one applies. */
export function policiesFor(
  route: GatewayRoute,
  backend: HTTPBackendRef,
  snapshot: GatewaySnapshot,
): readonly BackendTls[] {
  const key = `${backend.namespace ?? route.object.metadata.namespace}/${backend.name}`
  const port = snapshot.service(key)?.spec?.ports?.find(({ port }) => port === backend.port)
  return [`${key}/${port?.name ?? ''}`, key].flatMap((target) =>
    snapshot.backendTls.filter(({ targets }) => targets.includes(target)),
  )
}

/** Returns the Gateways with a route to a backend that the policy selects. */
export function ancestorsOf(
  tls: BackendTls,
  plan: AttachmentPlan,
  snapshot: GatewaySnapshot,
): Gateway[] {
  const isAffected = (route: GatewayRoute) =>
    route.rules
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .some((backend) => policiesFor(route, backend, snapshot).includes(tls))
  return [...plan.gateways.values()]
    .filter(({ attachments }) => attachments.some(({ route }) => isAffected(route)))
    .map(({ gateway }) => gateway)
}

/** Checks the certificate that came with a backend's response. Undefined if the policy accepts it. */
export function handshakeError(
  { policy, roots }: BackendTls,
  { certificate, headers = {} }: HttpResponse,
  now: Micros,
): string | undefined {
  // A guessed server can't load the certificate that the real one would have.
  if (guessHeader in headers) return undefined
  if (!certificate) return 'http: server gave HTTP response to HTTPS client'
  const { hostname, subjectAltNames = [] } = policy.spec.validation
  const host = subjectAltNames.length === 0 && { host: hostname }
  const error = verifyCertificate(certificate, { roots, now, usage: 'server auth', ...host })
  if (error || host) return error?.message
  const hasName = subjectAltNames.some(({ uri, hostname = '' }) =>
    uri
      ? certificate.uris.includes(uri)
      : certificate.dnsNames.some((name) => matchesHost(name, hostname)),
  )
  return hasName ? undefined : "the certificate has none of the policy's subjectAltNames"
}
