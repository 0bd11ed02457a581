import type { TrafficResponse } from '../../lab/commands'
import { sessionStore } from '../base/stores'

export interface Answer {
  /** How many requests the Service has answered, or has not. */
  readonly count: number
  readonly url: string
  readonly response: TrafficResponse
}

/** The latest answer of each Service, by its key. */
const useAnswers = sessionStore<{ readonly answers: ReadonlyMap<string, Answer> }>(() => ({
  answers: new Map(),
}))

/** Remembers what came back from a request to a Service, for who shows it on its way. */
export function keepAnswer(service: string, url: string, response: TrafficResponse): void {
  const { answers } = useAnswers.getState()
  const count = (answers.get(service)?.count ?? 0) + 1
  useAnswers.setState({ answers: new Map(answers).set(service, { count, url, response }) })
}

export function useAnswer(service: string): Answer | undefined {
  return useAnswers(({ answers }) => answers.get(service))
}
