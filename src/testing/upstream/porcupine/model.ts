/**
 * One operation of a history, from its call to its response. `end` is `Infinity` if no response
 * arrived.
 */
export interface HistoryOperation<I, O> {
  /** The time of the call. Only the order of times matters, and equal times count as concurrent. */
  readonly call: number
  readonly end: number
  readonly input: I
  readonly output: O
}

/**
 * The sequential specification of an object, like Porcupine's `Model`. States must be immutable.
 */
export interface Model<S, I, O> {
  readonly initial: S
  /**
   * Returns the state after the operation, or undefined if the operation can't produce this output
   * from this state.
   */
  step(state: S, input: I, output: O): S | undefined
  /** Returns a key that identifies a state, so that equal states have equal keys. */
  keyOf(state: S): string | number
  /**
   * Splits a history into partitions, such that the history is linearizable if and only if each
   * partition is (Herlihy and Wing, 3.3).
   */
  partition?(
    history: readonly HistoryOperation<I, O>[],
  ): ReadonlyMap<string, readonly HistoryOperation<I, O>[]>
}
