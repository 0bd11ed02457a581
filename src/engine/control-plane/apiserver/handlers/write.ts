import { addFields } from '../../../api/kinds/copy-on-write'
import type { Task } from '../../../sim/task'
import type { Conversion } from '../conversion'
import { addressOf } from '../resources'
import {
  type DecideWrite,
  mapDecision,
  type ObjectAddress,
  type ObjectStore,
  type WriteDecision,
  type WriteResult,
} from '../storage/object-store'
import { mayBeLarge, withSizeLimit } from '../storage/size-limit'
import type { Backend, ResourceRequest } from './backend'

/**
 * Writes the named object of a request's resource, subject to etcd's size limit. `decide` and the
 * result use the request's API version; this function converts to and from the storage version.
 */
export function writeForRequest(
  backend: Backend,
  request: ResourceRequest,
  name: string,
  decide: DecideWrite,
): Task<WriteResult> {
  const { resource, info, trace } = request
  const { prefix, namespace } = addressOf(resource, info.namespace, name)
  const address = { prefix, namespace, name, trace }
  const { conversion } = resource
  const { store } = backend
  const sizeChecked = mayBeLarge(request.request) ? withSizeLimit(decide, trace) : decide
  if (resource.custom?.webhook) return resource.custom.webhook.write(backend, address, sizeChecked)
  return conversion
    ? writeConverted(store, address, conversion, sizeChecked)
    : store.write(address, sizeChecked)
}

function* writeConverted(
  store: ObjectStore,
  address: ObjectAddress,
  conversion: Conversion,
  decide: DecideWrite,
): Task<WriteResult> {
  const result = yield* store.write(address, (current, seen) => {
    const decision = decide(current && conversion.fromStored(current), seen)
    return mapDecision(decision, (decided) => convertDecision(decided, conversion))
  })
  return result.ok ? { ...result, object: conversion.fromStored(result.object) } : result
}

function convertDecision(
  decision: WriteDecision,
  { toStored: convert, isEqual }: Conversion,
): WriteDecision {
  switch (decision.type) {
    case 'put':
      return addFields(decision, { object: convert(decision.object), isEqual })
    case 'answer':
      return { ...decision, object: convert(decision.object) }
    case 'delete':
      return decision.response ? { ...decision, response: convert(decision.response) } : decision
    case 'refuse':
      return decision
  }
}
