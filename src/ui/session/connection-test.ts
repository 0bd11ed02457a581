import type { TrafficResponse } from '../../lab/commands'
import { sessionStore } from '../base/stores'
import type { Subject } from './ui-state'

/** Something on the stage that a request came by. */
export interface Stop {
  readonly subject: Subject
  /** The machine that it is on, to be lit where the stage doesn't show the thing itself. */
  readonly machine?: string
  /** The steps that were taken there, counted from 1; none where it began. */
  readonly steps: readonly number[]
  readonly isFault: boolean
}

interface ConnectionTestState {
  readonly isOpen: boolean
  /** As the lab spells it: `outside`, `internet`, a machine, or `pod/namespace/name`. */
  readonly from: string
  readonly to: string
  /** Of a stream of requests. */
  readonly perSecond: number
  readonly isRunning: boolean
  /** What came back, and from whom to whom it went. */
  readonly answer?: {
    readonly from: string
    readonly url: string
    readonly response: TrafficResponse
  }
  /** What is lit on the stage. */
  readonly stops: readonly Stop[]
  change(state: Partial<ConnectionTestState>): void
}

/** The connection that is being tested, which stays while its cluster does. */
export const useConnectionTest = sessionStore<ConnectionTestState>((set) => ({
  isOpen: false,
  from: 'outside',
  to: '',
  perSecond: 200,
  isRunning: false,
  stops: [],
  change: (state) => set(state),
}))
