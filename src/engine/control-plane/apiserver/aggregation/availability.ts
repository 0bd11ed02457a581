// Decides an APIService's Available condition: kube-aggregator's `AvailableConditionController`.

import type { ApiService, ApiServiceCondition } from '../../../api/api-service'
import type { Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import { findCondition } from '../../../api/machinery/conditions'
import { guessHeader } from '../../../api/machinery/guess-header'
import { guessedGap } from '../../../std/gap'
import { goQuote } from '../../../std/go-text'
import type { ServiceResponse } from '../outbound/call-service'
import type { RemoteApi } from './remote-api'

export type Availability = Required<Pick<ApiServiceCondition, 'status' | 'reason' | 'message'>>

const unavailable = (reason: string, message: string): Availability => ({
  status: 'False',
  reason,
  message,
})

export const local: Availability = {
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
}

/** Checks the Service and its endpoints. Undefined if the server is worth a request. */
export function checkEndpoints(
  { target }: RemoteApi,
  service: Service | undefined,
  slices: readonly EndpointSlice[],
): Availability | undefined {
  const subject = `service/${target.service.name} in ${goQuote(target.service.namespace)}`
  if (!service) return unavailable('ServiceNotFound', `${subject} is not present`)
  if (service.spec?.type !== 'ClusterIP') return undefined
  const port = service.spec.ports?.find(({ port }) => port === target.service.port)
  if (!port) {
    const message = `${subject} is not listening on port ${target.service.port}`
    return unavailable('ServicePortError', message)
  }
  if (slices.length === 0) {
    return unavailable('EndpointsNotFound', `cannot find endpointslices for ${subject}`)
  }
  const { name: portName = '' } = port
  const isUsable = ({ endpoints, ports }: EndpointSlice) =>
    endpoints?.some(({ conditions }) => conditions?.ready !== false) &&
    ports?.some(({ name = '', port }) => name === portName && port !== undefined)
  if (slices.some(isUsable)) return undefined
  const message = `endpointslices for ${subject} have no addresses with port name ${goQuote(portName)}`
  return unavailable('MissingEndpoints', message)
}

/** Judges the server's response to a request for its discovery document at `url`. */
export function checkDiscovery(url: string, response: ServiceResponse): Availability {
  if (response.ok && response.status >= 200 && response.status < 300) {
    const image = response.headers[guessHeader]
    // The container runtime has recorded the stand-in.
    const message = image
      ? guessedGap(
          'image',
          image,
          `Kubarium doesn't simulate ${image}, so this API has no resources`,
        ).notice
      : 'all checks passed'
    return { status: 'True', reason: 'Passed', message }
  }
  const cause = response.ok
    ? `bad status from ${url}: ${response.status}`
    : `Get ${goQuote(url)}: ${response.cause}`
  return unavailable('FailedDiscoveryCheck', `failing or missing response from ${url}: ${cause}`)
}

/** Returns the object itself if it already has this condition. `now` is in RFC 3339 format. */
export function withAvailability(object: ApiService, next: Availability, now: string): ApiService {
  const current = findCondition(object, 'Available')
  const { status, reason, message } = next
  const hasStatus = current?.status === status
  if (hasStatus && current.reason === reason && current.message === message) return object
  const lastTransitionTime = hasStatus ? current.lastTransitionTime : now
  const others = object.status?.conditions?.filter((other) => other !== current) ?? []
  const condition = { type: 'Available', status, lastTransitionTime, reason, message }
  return { ...object, status: { conditions: [condition, ...others] } }
}
