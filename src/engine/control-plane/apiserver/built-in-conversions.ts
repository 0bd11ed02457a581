import { gatewayGroup } from '../../api/gateway-group'
import type { KubeObject } from '../../api/object'
import { autoscalerConversion } from './autoscaler-conversion'
import type { Conversion } from './conversion'

/** The Event fields whose names differ between core `v1` and `events.k8s.io/v1`. */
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

function renameFields(object: KubeObject, names: ReadonlyMap<string, string>, apiVersion: string) {
  const source = object as unknown as { readonly [key: string]: unknown }
  const out: { [key: string]: unknown } = {}
  for (const key of Object.keys(source)) out[names.get(key) ?? key] = source[key]
  out.apiVersion = apiVersion
  return out as unknown as KubeObject
}

const events: Conversion = {
  storedGroup: '',
  fromStored: (object) => renameFields(object, toEvents, 'events.k8s.io/v1'),
  toStored: (object) => renameFields(object, toCore, 'v1'),
}

/** The Gateway API's `v1beta1` differs from `v1` only in `apiVersion`. */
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

/**
 * Returns the conversion for a served resource version. Undefined for a storage version, which is
 * the common case.
 */
export function conversionOf(
  group: string,
  version: string,
  resource: string,
): Conversion | undefined {
  return conversions.get(`${group}/${version}/${resource}`)
}
