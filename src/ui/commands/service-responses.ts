import type { TrafficResponse } from '#engine/lab/commands/commands'
import type { Session } from '../session/owners/session'
import { sessionStore } from '../session/owners/stores'

export interface ResponseCount {
  /** How many requests the user has sent to this Service, including failed ones. */
  readonly count: number
  readonly url: string
  readonly response: TrafficResponse
}

/** The latest response of each Service, by `namespace/name`. */
const serviceResponsesStore = sessionStore<{
  readonly answers: ReadonlyMap<string, ResponseCount>
}>(() => ({
  answers: new Map(),
}))

/**
 * Records the response to a request that the user sent to a Service, so that the stage can show it.
 */
export function recordServiceResponse(
  session: Session,
  service: string,
  url: string,
  response: TrafficResponse,
): void {
  const { answers: responses } = serviceResponsesStore(session).getState()
  const count = (responses.get(service)?.count ?? 0) + 1
  serviceResponsesStore(session).setState({
    answers: new Map(responses).set(service, { count, url, response }),
  })
}

export function useServiceResponse(service: string): ResponseCount | undefined {
  return serviceResponsesStore.use(({ answers: responses }) => responses.get(service))
}
