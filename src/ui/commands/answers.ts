import type { TrafficResponse } from '../../lab/commands'
import { sessionStore } from '../base/stores'

export interface Answer {
  /** How many requests the user has sent to this Service, including failed ones. */
  readonly count: number
  readonly url: string
  readonly response: TrafficResponse
}

/** The latest response of each Service, by `namespace/name`. */
const useAnswers = sessionStore<{ readonly answers: ReadonlyMap<string, Answer> }>(() => ({
  answers: new Map(),
}))

/**
 * Records the response to a request that the user sent to a Service, so that the stage can show it.
 */
export function keepAnswer(service: string, url: string, response: TrafficResponse): void {
  const { answers } = useAnswers.getState()
  const count = (answers.get(service)?.count ?? 0) + 1
  useAnswers.setState({ answers: new Map(answers).set(service, { count, url, response }) })
}

export function useAnswer(service: string): Answer | undefined {
  return useAnswers(({ answers }) => answers.get(service))
}
