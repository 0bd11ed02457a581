import type { NodeSelector } from '../../../api/generated/core-v1'
import type { AllocationResult, DeviceClass } from '../../../api/generated/resource-v1'
import { groupBy } from '../../../std/group-by'
import type { Lister } from '../listers'
import { appliesTo, type DeviceChoice, locationOf } from './allocator'

/** Builds a claim's `status.allocation` from the devices that were chosen for it on a node. */
export function allocationResult(
  choices: readonly DeviceChoice[],
  node: string,
  classes: Lister<DeviceClass>,
): AllocationResult {
  const results = choices.map(({ request: { name: request, tolerations }, slice, device }) => {
    return {
      request,
      driver: slice.driver,
      pool: slice.pool.name,
      device: device.name,
      tolerations,
    }
  })
  const byClass = groupBy(choices, ({ request }) => request.deviceClassName)
  const fromClasses = [...byClass].flatMap(([name, group]) => {
    const requests = [...new Set(group.map(({ request }) => request.name))]
    const { config = [] } = classes.get(name)?.spec ?? {}
    return config.map((entry) => ({ source: 'FromClass', requests, ...entry }))
  })
  const fromClaim = (choices[0]?.request.claim.spec.devices?.config ?? [])
    .filter((entry) => choices.some((choice) => appliesTo(entry, choice)))
    .map((entry) => ({ source: 'FromClaim', ...entry }))
  const config = [...fromClasses, ...fromClaim]
  return { devices: { results, config }, nodeSelector: nodeSelectorOf(choices, node) }
}

/** Upstream's `createNodeSelector`. Undefined if every node can access the devices. */
function nodeSelectorOf(choices: readonly DeviceChoice[], node: string): NodeSelector | undefined {
  if (choices.some((choice) => locationOf(choice).nodeName || choice.device.bindsToNode)) {
    const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }]
    return { nodeSelectorTerms: [{ matchFields }] }
  }
  const locations = [...new Set(choices.map(locationOf))]
  const terms = locations.flatMap(({ nodeSelector }) => nodeSelector?.nodeSelectorTerms ?? [])
  const matchExpressions = terms.flatMap((term) => term.matchExpressions ?? [])
  const matchFields = terms.flatMap((term) => term.matchFields ?? [])
  return terms.length > 0 ? { nodeSelectorTerms: [{ matchExpressions, matchFields }] } : undefined
}
