import { gatewayGroup } from '../../api/gateway-group'
import type { KubeObject } from '../../api/object'
import { autoscalerConversion } from './autoscaler-conversion'

/** Between the version that is stored and another one in which it is served. */
export interface Conversion {
  /** Group of the stored version. */
  readonly storedGroup: string
  fromStored(object: KubeObject): KubeObject
  toStored(object: KubeObject): KubeObject
}

/** Field names of `v1` Events and what they are called in `events.k8s.io/v1`. */
const eventFields: readonly (readonly [core: string, events: string])[] = [
  ['message', 'note'],
  ['involvedObject', 'regarding'],
  ['reportingComponent', 'reportingController'],
  ['source', 'deprecatedSource'],
  ['firstTimestamp', 'deprecatedFirstTimestamp'],
  ['lastTimestamp', 'deprecatedLastTimestamp'],
  ['count', 'deprecatedCount'],
]
const toEvents = new Map(eventFields)
const toCore = new Map(eventFields.map(([core, events]) => [events, core] as const))

function renamed(object: KubeObject, names: ReadonlyMap<string, string>, apiVersion: string) {
  const source = object as unknown as { readonly [key: string]: unknown }
  const out: { [key: string]: unknown } = {}
  for (const key of Object.keys(source)) out[names.get(key) ?? key] = source[key]
  out.apiVersion = apiVersion
  return out as unknown as KubeObject
}

const events: Conversion = {
  storedGroup: '',
  fromStored: (object) => renamed(object, toEvents, 'events.k8s.io/v1'),
  toStored: (object) => renamed(object, toCore, 'v1'),
}

/** The older version of the Gateway API differs by its name alone. */
const gateways: Conversion = {
  storedGroup: gatewayGroup,
  fromStored: (object) => ({ ...object, apiVersion: `${gatewayGroup}/v1beta1` }),
  toStored: (object) => ({ ...object, apiVersion: `${gatewayGroup}/v1` }),
}

const conversions: ReadonlyMap<string, Conversion> = new Map([
  ['events.k8s.io/v1/events', events],
  ['autoscaling/v1/horizontalpodautoscalers', autoscalerConversion],
  ...['gatewayclasses', 'gateways', 'httproutes', 'referencegrants'].map(
    (resource) => [`${gatewayGroup}/v1beta1/${resource}`, gateways] as const,
  ),
])

/** Undefined for resources served as they are stored, which nearly all are. */
export function conversionOf(
  group: string,
  version: string,
  resource: string,
): Conversion | undefined {
  return conversions.get(`${group}/${version}/${resource}`)
}
