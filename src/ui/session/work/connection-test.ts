import type { TrafficResponse } from '#engine/lab/commands/commands'
import { sessionStore } from '../owners/stores'
import type { Subject } from '../subject'

/** An element on the stage that a traced request passed through. */
export interface TraceStop {
  readonly subject: Subject
  /** The machine to highlight instead if the stage doesn't show `subject`, which runs on it. */
  readonly machine?: string
  /**
   * The 1-based numbers of the request's hops that happened at this stage element. Empty at the
   * request's origin.
   */
  readonly steps: readonly number[]
  readonly isFault: boolean
}

interface ConnectionTestState {
  readonly isOpen: boolean
  /**
   * The request's origin, in the lab's syntax: `outside`, `internet`, a machine, or
   * `pod/namespace/name`. Undefined until the user chooses one; see `defaultSource`.
   */
  readonly from: string | undefined
  readonly to: string
  /** Whether the form is shown as one line, to leave room for the results. */
  readonly isFolded: boolean
  /** The request rate of continuous traffic. */
  readonly perSecond: number
  readonly isRunning: boolean
  /**
   * The latest response, with the origin and URL of its request. Undefined until a response
   * arrives.
   */
  readonly result?: {
    readonly from: string
    readonly url: string
    readonly response: TrafficResponse
  }
  /** The request's path, which the stage highlights. */
  readonly stops: readonly TraceStop[]
  change(state: Partial<ConnectionTestState>): void
}

/** The requests per second at which traffic starts: too few to put load on a typical app. */
const DEFAULT_RATE = 5

/** The state of the connection test panel. It is reset with the session. */
export const connectionTestStore = sessionStore<ConnectionTestState>((set) => ({
  isOpen: false,
  from: undefined,
  to: '',
  isFolded: false,
  perSecond: DEFAULT_RATE,
  isRunning: false,
  stops: [],
  change: (state) => set(state),
}))
