/** An in-memory `navigator.locks`, shared by the simulated tabs of a test. */
export class LocksFixture {
  readonly #held = new Map<string, Promise<unknown>>()

  /** Like `navigator.locks.request` with `ifAvailable`: it never waits for a held lock. */
  async request(
    name: string,
    _options: object,
    callback: (lock: object | null) => unknown,
  ): Promise<unknown> {
    if (this.#held.has(name)) return callback(null)
    const released = Promise.resolve(callback({ name }))
    this.#held.set(name, released)
    const result = await released
    this.#held.delete(name)
    return result
  }

  query(): Promise<{ readonly held: readonly { readonly name: string }[] }> {
    return Promise.resolve({ held: [...this.#held.keys()].map((name) => ({ name })) })
  }
}
