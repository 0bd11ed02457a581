// The flags, and the fields of the Gateway API, that the controller accepts but doesn't simulate.

import type { BackendTLSPolicy, Gateway, GatewayClass } from '../../../api/generated/gateway-v1'
import { ignoredOptions } from '../../../api/machinery/not-simulated'
import type { Gap } from '../../../std/gap'
import { unsimulatedGoFlags } from '../../../userland/images/servers/go'

/** The paths of the unsimulated fields, by kind. `name[]` stands for every item of a list. */
export const unsimulatedFields: { readonly [kind: string]: readonly string[] } = {
  BackendTLSPolicy: ['spec.options'],
  GatewayClass: ['spec.parametersRef'],
  Gateway: [
    'spec.allowedListeners',
    'spec.infrastructure.parametersRef',
    'spec.listeners[].tls.options',
    'spec.tls.backend',
    'spec.tls.frontend',
  ],
}

const simulatedFlags = ['address-pool']

/** Returns the gap for the controller's unsimulated flags. Undefined if there are none. */
export const flagGap = (args: readonly string[]): Gap | undefined =>
  ignoredOptions(unsimulatedGoFlags(args, simulatedFlags))

function isSet(value: unknown, [field, ...rest]: readonly string[]): boolean {
  if (field === undefined || value === undefined) return value !== undefined
  const child = (value as { readonly [field: string]: unknown })[field.replace('[]', '')]
  return [child].flat().some((item) => isSet(item, rest))
}

/** Returns the gap for an object's unsimulated fields. Undefined if it sets none. */
export function fieldGap(
  kind: string,
  object: Gateway | GatewayClass | BackendTLSPolicy,
): Gap | undefined {
  const paths = (unsimulatedFields[kind] ?? []).filter((path) => isSet(object, path.split('.')))
  const hasMoreAddresses = 'listeners' in object.spec && (object.spec.addresses?.length ?? 0) > 1
  return ignoredOptions(
    [...paths, ...(hasMoreAddresses ? ['a second address'] : [])],
    undefined,
    'field',
  )
}
