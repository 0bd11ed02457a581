import type { Hop } from '../../lab/hops'
import type { Stop } from '../session/connection-test'
import { pathOfReference } from '../session/object-path'
import type { Subject } from '../session/ui-state'
import { providerSubject } from './provider'

interface Place {
  readonly subject: Subject
  readonly machine?: string
}

/** The things on the stage that a request came by, in order, each once. */
export function stopsOf(from: string, hops: readonly Hop[]): readonly Stop[] {
  const stops = new Map<string, Place & { steps: number[]; isFault: boolean }>()
  const stopAt = (place: Place) => {
    const id = `${place.subject.kind} ${place.subject.key}`
    const known = stops.get(id)
    if (known) return known
    const stop = { ...place, steps: [], isFault: false }
    stops.set(id, stop)
    return stop
  }
  const start = stopAt({ subject: originOf(from) })
  for (const [index, hop] of hops.entries()) {
    const places = placesOf(hop)
    for (const stop of places.length > 0 ? places.map(stopAt) : [start]) {
      stop.steps.push(index + 1)
      if ('fault' in hop && hop.fault) stop.isFault = true
    }
  }
  return [...stops.values()]
}

function originOf(from: string): Subject {
  if (from.startsWith('pod/')) return { kind: 'pod', key: from.slice('pod/'.length) }
  return { kind: 'machine', key: from === 'internet' ? 'outside' : from }
}

const groups: { readonly [kind: string]: string } = {
  Ingress: 'networking.k8s.io/v1',
  Gateway: 'gateway.networking.k8s.io/v1',
}

/** An Ingress or a Gateway, as `Ingress default/shop`; the stage shows no routes. */
function gateOf(object: string): readonly Place[] {
  const [kind = '', key = ''] = object.split(' ')
  const apiVersion = groups[kind]
  if (apiVersion === undefined) return []
  const [namespace = '', name = ''] = key.split('/')
  const path = pathOfReference({ apiVersion, kind, namespace, name })
  return [{ subject: { kind: 'object', key: path } }]
}

/** Where a step was taken; nowhere: where the request began. */
function placesOf(hop: Hop): readonly Place[] {
  const { machine } = hop
  const pod = (key: string): Place => ({ subject: { kind: 'pod', key }, machine })
  switch (hop.type) {
    case 'name':
      return gateOf(hop.gate ?? '')
    case 'route':
      return []
    case 'service':
      return [{ subject: { kind: 'service', key: hop.service } }]
    case 'policy':
      return [{ subject: { kind: 'pod', key: hop.pod } }]
    case 'server':
      return [hop.pod ? pod(hop.pod) : { subject: { kind: 'machine', key: machine } }]
    case 'rule':
      return [pod(hop.pod), ...gateOf(hop.object ?? ''), ...gateOf(hop.among)]
    case 'certificate':
    case 'relay':
      return [pod(hop.pod)]
    case 'wire':
      return [machineAt(hop.to)]
    default:
      return [machineAt(machine)]
  }
}

/** Balancers of a cloud are its provider's. */
const machineAt = (key: string): Place =>
  key === providerSubject.key ? { subject: providerSubject } : { subject: { kind: 'machine', key } }
