import type { Pod, Service } from '#engine/api/generated/core-v1'
import { readyCondition } from '#engine/api/machinery/conditions'
import type { KubeObject } from '#engine/api/object'
import { splitKey } from '#engine/api/object'
import { clockText, microsOf } from '../../base/time'
import { capitalize, formatCount, formatList } from '../../base/words'
import { supports } from '../../session/capabilities'
import { kindTitle, subjectOfPath } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import type { Subject } from '../../session/subject'
import { findObject } from '../cluster/related'
import { viewsOf } from '../cluster/views'
import { blindSpotOf } from '../cluster/visibility'
import { selectorOf, selectorText } from '../objects/relations'
import { podView } from '../pod/state'
import { balancerProvider } from '../service/provider'
import { externalAddresses, portText, trafficService } from '../service/traffic-model'
import { machineWireView } from './machine-wire-view'

/**
 * The inspector's description of a wire, which is a line on the stage: a network link, an
 * ownership, or a request path.
 */
export interface WireView {
  readonly title: string
  readonly sub: string
  readonly tone: 'tone-green' | 'tone-blue' | 'tone-amber' | 'tone-red' | 'tone-grey'
  readonly word?: string
  /** A sentence on what flows along the wire and by which rule, or why nothing does. */
  readonly sentence: string
  readonly facts: readonly (readonly [label: string, value: string])[]
  readonly ends: readonly WireEnd[]
}

interface WireEnd {
  readonly subject: Subject
  readonly label: string
}

/** Describes the `wire` subject with this key, which has the form `kind:from>to`. */
export function wireView(session: Session, key: string): WireView {
  const colon = key.indexOf(':')
  const kind = key.slice(0, colon)
  const ends = key.slice(colon + 1)
  const arrow = ends.indexOf('>')
  const from = ends.slice(0, arrow)
  const to = ends.slice(arrow + 1)
  switch (kind) {
    case 'owner':
      return ownerView(session, from, to)
    case 'endpoint':
      return endpointView(session, from, to)
    case 'service':
      return serviceView(session, to)
    case 'exposed':
      return exposedView(session, to)
    case 'gate':
      return from === 'client' ? entryView(session, to) : ruleView(session, from, to)
    default:
      return machineWireView(session, from, to)
  }
}

/** A real cluster's API doesn't report its Service proxy, its load balancers or its network. */
const isSimulated = (session: Session): boolean => supports(session, 'xray')

const clientName = (session: Session): string =>
  isSimulated(session) ? 'Your computer' : 'Outside'

function endOf(subject: Subject): WireEnd {
  return { subject, label: kindTitle(subject) }
}

function clockTextOf(session: Session, timestamp: string | undefined): string | undefined {
  const micros = microsOf(timestamp, session.lab.get()?.epochMs ?? 0)
  return micros === undefined ? undefined : clockText(micros, 0)
}

function missingEndView(title: string, sub: string, ends: readonly WireEnd[]): WireView {
  const sentence = 'One of its two ends no longer exists.'
  return { title, sub, tone: 'tone-grey', sentence, facts: [], ends }
}

function ownerView(session: Session, from: string, to: string): WireView {
  const owner = findObject(session, from)
  const ownerEnd = endOf(subjectOfPath(from))
  const ownerLabel = ownerEnd.label
  const owned = findObject(session, to)
  const ownedEnd = endOf(subjectOfPath(to))
  const title = `${ownerLabel} → ${ownedEnd.label}`
  const ends = [ownerEnd, ownedEnd]
  if (!owner || !owned) return missingEndView(title, 'Ownership', ends)
  const reference = owned.metadata.ownerReferences?.find(({ uid }) => uid === owner.metadata.uid)
  const createdAt = clockTextOf(session, owned.metadata.creationTimestamp)
  return {
    title,
    sub: 'Ownership',
    tone: 'tone-blue',
    sentence: `${ownerLabel} created ${ownedEnd.label} and manages it. If you delete ${ownerLabel}, the garbage collector deletes it too.`,
    facts: [
      [
        'By',
        `metadata.ownerReferences names ${ownerLabel}, controller: ${reference?.controller === true}`,
      ],
      ...selectorFact(owner),
      ...(createdAt ? ([['Created', createdAt]] as const) : []),
    ],
    ends,
  }
}

function selectorFact(owner: KubeObject): readonly (readonly [string, string])[] {
  const text = selectorText(selectorOf(owner))
  return text === undefined ? [] : [['Selector', text]]
}

/** Describes how clients outside the cluster reach an exposed Service. */
function exposedView(session: Session, key: string): WireView {
  const service = session.cluster.services.get(key)
  const end = endOf({ kind: 'service', key })
  const title = `${clientName(session)} → ${end.label}`
  const sub = 'Requests from outside'
  if (!service) return missingEndView(title, sub, [end])
  const addresses = externalAddresses(service)
  if (addresses.length === 0) return serviceView(session, key)
  const client = isSimulated(session) ? 'Your computer' : 'A client with a route to the cluster'
  return {
    title,
    sub,
    tone: trafficOf(session, service).ready > 0 ? 'tone-green' : 'tone-amber',
    sentence: `${client} reaches ${splitKey(key).name} through ${formatList(addresses)}. Its ClusterIP and its name work only inside the cluster.`,
    facts: [['Type', `${service.spec.type}${pendingText(session, service)}`]],
    ends: [end],
  }
}

function trafficOf(session: Session, service: Service) {
  const { cluster, lab } = session
  const views = viewsOf(session)
  return trafficService({
    service,
    pods: cluster.pods.all(),
    endpoints: views.endpoints.get(),
    machines: lab.get()?.machines ?? [],
    blindSpotOf: (kind, namespace) => blindSpotOf(session, kind, namespace),
  })
}

function serviceView(session: Session, key: string): WireView {
  const service = session.cluster.services.get(key)
  const end = endOf({ kind: 'service', key })
  if (!service) return missingEndView(end.label, 'Requests to a Service', [end])
  const { name } = splitKey(key)
  const traffic = trafficOf(session, service)
  const address = traffic.clusterIp || 'none'
  const proxy =
    isSimulated(session) && !isHeadless(service)
      ? " kube-proxy isn't in the path: each node's kernel rewrites packets using the rules it wrote."
      : ''
  const sentence =
    traffic.ready > 0
      ? `Requests to ${name} go to one of ${formatCount(traffic.ready, 'ready endpoint')}.${proxy}`
      : traffic.areEndpointsHidden
        ? `The endpoints of ${name} are unknown. ${traffic.reason}`
        : `${name} has no ready endpoint${traffic.reason ? ` (${traffic.reason})` : ''}.`
  return {
    title: `Pods and nodes → ${end.label}`,
    sub: 'Requests inside the cluster',
    tone: traffic.ready > 0 ? 'tone-green' : 'tone-amber',
    sentence,
    facts: [
      ['Type', `${traffic.type}${pendingText(session, service)}`],
      ['Address', address],
      ['Ports', traffic.ports.join('; ') || 'none'],
      ...choiceFact(session, service),
    ],
    ends: [end],
  }
}

/** Describes how external requests reach an Ingress or a Gateway. */
function entryView(session: Session, path: string): WireView {
  const entryPoint = viewsOf(session).entryPoints.get().get(path)
  const end = endOf(subjectOfPath(path))
  const title = `${clientName(session)} → ${end.label}`
  const sub = 'Requests from outside'
  if (!entryPoint) return missingEndView(title, sub, [end])
  const { address, kind, urls } = entryPoint
  const proxy = kind === 'Ingress' ? 'the ingress controller' : "the Gateway's proxy"
  return {
    title,
    sub,
    tone: address ? 'tone-green' : 'tone-amber',
    sentence: address
      ? `Requests to ${address} reach ${proxy}, ${isSimulated(session) ? 'a pod that' : 'which'} reads their host and path.`
      : noAddressText(session, entryPoint.name),
    facts: [
      ['Address', address || 'none'],
      ...urls.slice(0, 4).map((url) => ['Answers to', url] as const),
    ],
    ends: [end],
  }
}

function noAddressText(session: Session, name: string): string {
  return isSimulated(session)
    ? `No controller has given ${name} an address yet, so no requests come this way.`
    : `No controller has reported an address for ${name}.`
}

function ruleView(session: Session, path: string, service: string): WireView {
  const entryPoint = viewsOf(session).entryPoints.get().get(path)
  const backend = entryPoint?.backends.find((one) => one.service === service)
  const ends = [endOf(subjectOfPath(path)), endOf({ kind: 'service', key: service })]
  const title = ends.map(({ label }) => label).join(' → ')
  const sub = 'Requests by host and path'
  if (!entryPoint || !backend) return missingEndView(title, sub, ends)
  const { name } = splitKey(service)
  const via = entryPoint.kind === 'Ingress' ? 'ingress controller' : "Gateway's proxy"
  const rule = entryPoint.kind === 'Ingress' ? 'a rule of the Ingress' : 'a route'
  const bypass = isSimulated(session) ? ", past the Service's own address" : ''
  const closed = entryPoint.address
    ? `Its controller doesn't pass requests on to ${name} yet.`
    : noAddressText(session, entryPoint.name)
  return {
    title,
    sub,
    tone: backend.open ? 'tone-green' : 'tone-amber',
    sentence: backend.open
      ? `The ${via} sends requests that match ${rule} to the ready endpoints of ${name}${bypass}.`
      : closed,
    facts: [['Address', entryPoint.address || 'none']],
    ends,
  }
}

/**
 * Returns a note for a LoadBalancer Service that has no address, which only a cloud provider can
 * assign. Empty for other Services.
 */
function pendingText(session: Session, { spec, status }: Service): string {
  const addressCount = status?.loadBalancer?.ingress?.length ?? 0
  if (spec?.type !== 'LoadBalancer' || addressCount > 0) return ''
  return balancerProvider(session) !== 'none' || !isSimulated(session)
    ? ' (waiting for its address)'
    : ' (no cloud provider assigns an external address; use its node port)'
}

const isHeadless = ({ spec }: Service): boolean => spec?.clusterIP === 'None'

function choiceFact(session: Session, service: Service): WireView['facts'] {
  if (isHeadless(service)) return [['Endpoint chosen', 'by the client, from the DNS records']]
  if (service.spec?.sessionAffinity === 'ClientIP') {
    return [['Endpoint chosen', 'by client (sessionAffinity: ClientIP)']]
  }
  return isSimulated(session) ? [['Endpoint chosen', 'at random for each connection']] : []
}

function endpointView(session: Session, serviceKey: string, to: string): WireView {
  const service = session.cluster.services.get(serviceKey)
  const serviceEnd = endOf({ kind: 'service', key: serviceKey })
  const isPod = to.includes('/')
  const podEnd = isPod ? endOf({ kind: 'pod', key: to }) : undefined
  const title = `${serviceEnd.label} → ${podEnd?.label ?? to}`
  const ends = podEnd ? [serviceEnd, podEnd] : [serviceEnd]
  const pod = isPod ? session.cluster.pods.get(to) : undefined
  if (!service || (isPod && !pod)) return missingEndView(title, 'Endpoint of a Service', ends)
  const { endpoints, ready } = trafficOf(session, service)
  const endpoint = endpoints.find(({ id }) => id === to)
  if (!endpoint) return missingEndView(title, 'Endpoint of a Service', ends)
  const { name } = splitKey(serviceKey)
  const rule = ruleOf(service, pod)
  const even =
    isSimulated(session) && !isHeadless(service)
      ? `one in ${ready} requests`
      : 'a share of its requests'
  const share = ready === 1 ? 'all requests' : even
  const sentences: { readonly [state: string]: string } = {
    ready: `${name} sends ${share} here, because ${rule} and it is ready.`,
    'not ready': `${name} sends no requests here. ${capitalize(rule)}, but it isn't ready.${notReadyReason(session, pod)}`,
    terminating: `${name} sends no new requests here, because the pod is terminating. Terminating endpoints are used only when no endpoint is ready.`,
    unreachable: `Requests to this endpoint fail. ${endpoint.faultText ?? ''}`,
  }
  const tones = { ready: 'tone-green', unreachable: 'tone-red' } as const
  const tone = tones[endpoint.state as 'ready' | 'unreachable'] ?? 'tone-amber'
  const partialFault = endpoint.state === 'ready' ? endpoint.faultText : undefined
  const condition = readyCondition(pod)
  const changed = clockTextOf(session, condition?.lastTransitionTime)
  const word = condition?.status === 'True' ? 'Ready since' : 'Not ready since'
  return {
    title,
    sub: 'Endpoint of a Service',
    tone: partialFault ? 'tone-amber' : tone,
    word: endpoint.state,
    sentence: `${sentences[endpoint.state]}${partialFault ? ` ${partialFault}` : ''}`,
    facts: [
      ['Ports', (service.spec?.ports ?? []).map(portText).join('; ')],
      ['Address', endpoint.address],
      ['Node', endpoint.node || 'none'],
      ...(changed ? ([[word, changed]] as const) : []),
      ...choiceFact(session, service),
      ['Listed in', 'an EndpointSlice of the Service'],
    ],
    ends,
  }
}

function ruleOf(service: Service, pod: Pod | undefined): string {
  const selector = selectorText(service.spec?.selector)
  if (selector === undefined) return 'its address is in an EndpointSlice that you created'
  return pod ? `its labels match the selector ${selector}` : `the selector is ${selector}`
}

function notReadyReason(session: Session, pod: Pod | undefined): string {
  if (!pod) return ''
  const nodeReady = viewsOf(session).nodeReady.get()[pod.spec?.nodeName ?? '']
  return ` ${podView(pod, { nodeReady }).sentence}`
}
