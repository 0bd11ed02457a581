import { failedHopsOf, type Hop } from '#engine/lab/traffic/hops'
import { pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import type { Subject } from '../../session/subject'
import type { TraceStop } from '../../session/work/connection-test'
import { providerSubject } from '../cluster/provider'

interface StopLocation {
  readonly subject: Subject
  readonly machine?: string
}

/**
 * Returns the subjects on the stage that a request passed through, in order. Each appears once,
 * with the numbers of its hops.
 */
export function stopsOf(from: string, hops: readonly Hop[]): readonly TraceStop[] {
  const stops = new Map<string, StopLocation & { steps: number[]; isFault: boolean }>()
  const stopAt = (location: StopLocation) => {
    const id = `${location.subject.kind} ${location.subject.key}`
    const existing = stops.get(id)
    if (existing) return existing
    const stop = { ...location, steps: [], isFault: false }
    stops.set(id, stop)
    return stop
  }
  const failedHops = failedHopsOf(hops)
  let sender = stopAt({ subject: originOf(from, hops) })
  for (const [index, hop] of hops.entries()) {
    const locations = locationsOf(hop)
    for (const stop of locations.length > 0 ? locations.map(stopAt) : [sender]) {
      if (hop.type === 'call') sender = stop
      stop.steps.push(index + 1)
      if (failedHops.includes(hop)) stop.isFault = true
    }
  }
  return [...stops.values()]
}

function originOf(from: string, hops: readonly Hop[]): Subject {
  // The lab's `outside` is a shell on the worker that its first hop leads to.
  const [first] = hops.filter((hop) => hop.type === 'wire')
  if (from === 'outside' && first) return { kind: 'machine', key: first.to }
  if (from.startsWith('pod/')) return { kind: 'pod', key: from.slice('pod/'.length) }
  return { kind: 'machine', key: from === 'internet' ? 'outside' : from }
}

const API_VERSIONS: { readonly [kind: string]: string } = {
  Ingress: 'networking.k8s.io/v1',
  Gateway: 'gateway.networking.k8s.io/v1',
}

/**
 * Returns the stage element for a reference to an Ingress or Gateway, such as `Ingress
 * default/shop`. Empty for other kinds, because the stage doesn't show routes.
 */
function entryPointOf(object: string): readonly StopLocation[] {
  const [kind = '', key = ''] = object.split(' ')
  const apiVersion = API_VERSIONS[kind]
  if (apiVersion === undefined) return []
  const [namespace = '', name = ''] = key.split('/')
  const path = pathOfReference({ apiVersion, kind, namespace, name })
  return [{ subject: subjectOfPath(path) }]
}

/**
 * Returns the locations on the stage where a hop happened. An empty list means the latest
 * sender.
 */
function locationsOf(hop: Hop): readonly StopLocation[] {
  const { machine } = hop
  const pod = (key: string): StopLocation => ({ subject: { kind: 'pod', key }, machine })
  switch (hop.type) {
    case 'name':
      return [
        ...entryPointOf(hop.gate ?? ''),
        ...serviceAt(hop.dns),
        ...(machine === 'internet' ? [] : serviceAt(hop.service)),
      ]
    case 'route':
      return []
    case 'service':
      return serviceAt(hop.service)
    case 'policy':
      return [{ subject: { kind: 'pod', key: hop.pod } }]
    case 'server':
      return hop.pod ? [pod(hop.pod), ...serviceAt(hop.service)] : [machineAt(machine)]
    case 'rule':
      return [pod(hop.pod), ...entryPointOf(hop.object ?? ''), ...entryPointOf(hop.among)]
    case 'call':
    case 'certificate':
    case 'relay':
      return [pod(hop.pod)]
    case 'cloudRoute':
      return [machineAt(hop.node)]
    case 'wire':
      return [machineAt(hop.to)]
    default:
      return [machineAt(machine)]
  }
}

const serviceAt = (key: string | undefined): readonly StopLocation[] =>
  key === undefined ? [] : [{ subject: { kind: 'service', key } }]

/**
 * Returns the stage element for the machine of a request's hop. For a cloud load balancer, that is
 * the provider's card.
 */
const machineAt = (key: string): StopLocation =>
  key === providerSubject.key ? { subject: providerSubject } : { subject: { kind: 'machine', key } }
