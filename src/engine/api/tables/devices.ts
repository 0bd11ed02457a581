// Table printers for dynamic resource allocation, after Kubernetes' `pkg/printers/internalversion`.
import type { ResourceClaim, ResourceSlice } from '../generated/resource-v1'
import { AGE, age, NAME, NAME_AND_AGE, type Printer, printer, text } from './column'

const RESOURCE_CLAIM = printer<ResourceClaim>(
  [NAME, text('State', 'Whether devices are allocated, and pods may use them.'), AGE],
  (claim, now) => [claim.metadata.name, claimState(claim), age(claim, now)],
)

function claimState({ metadata, status }: ResourceClaim): string {
  const states: string[] = metadata.deletionTimestamp ? ['deleted'] : []
  if (status?.allocation) {
    states.push('allocated')
    if ((status.reservedFor ?? []).length > 0) states.push('reserved')
  } else if (!metadata.deletionTimestamp) states.push('pending')
  return states.join(',')
}

const RESOURCE_SLICE = printer<ResourceSlice>(
  [
    NAME,
    text('Node', 'The node that has the devices.'),
    text('Driver', 'The driver that manages the devices.'),
    text('Pool', 'The pool that the devices belong to.'),
    AGE,
  ],
  (slice, now) => [
    slice.metadata.name,
    slice.spec.nodeName ?? '',
    slice.spec.driver,
    slice.spec.pool.name,
    age(slice, now),
  ],
)

export const DEVICE_PRINTERS: { readonly [kind: string]: Printer } = {
  'resource.k8s.io/DeviceClass': NAME_AND_AGE,
  'resource.k8s.io/ResourceClaim': RESOURCE_CLAIM,
  'resource.k8s.io/ResourceClaimTemplate': NAME_AND_AGE,
  'resource.k8s.io/ResourceSlice': RESOURCE_SLICE,
}
