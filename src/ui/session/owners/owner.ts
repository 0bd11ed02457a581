import { BaseSource } from '../sources/mutable-source'

/** How an owner creates one of its values, and starts that value's effects. */
export interface ValueDefinition<O, T> {
  create(owner: O): T
  start?: ((value: T, owner: O) => void) | undefined
}

/**
 * What `Page`, `Run` and `Session` have in common: each holds the stores and other values of its
 * lifetime, and ends their effects. It notifies its listeners when one of its own fields changes.
 */
export abstract class StateOwner extends BaseSource {
  readonly #values = new Map<object, unknown>()
  readonly #end = new AbortController()
  /** Aborted when the owner closes. Pending operations should then end without a notice. */
  readonly ended: AbortSignal = this.#end.signal

  /**
   * Returns this owner's value of a definition, and creates it on first use. So a feature's state
   * loads with the feature's code, and the owner needn't import it.
   */
  own<T>(definition: ValueDefinition<this, T>): T {
    if (!this.#values.has(definition)) {
      const value = definition.create(this)
      this.#values.set(definition, value)
      definition.start?.(value, this)
    }
    return this.#values.get(definition) as T
  }

  /** Calls `end` when the owner closes. Pass it the function that ends a subscription. */
  onClose(end: () => void): void {
    if (this.ended.aborted) end()
    else this.ended.addEventListener('abort', end, { once: true })
  }

  close(): void {
    this.#end.abort()
  }
}
