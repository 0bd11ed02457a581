import type { EndpointSlice } from '../../../api/generated/discovery-v1'

const deleted = -1

/**
 * Tracks the generation that this controller last wrote to each slice of each Service, in order to
 * detect changes by other clients and a stale informer cache. Upstream's `EndpointSliceTracker`.
 */
export class SliceTracker {
  readonly #services = new Map<string, Map<string, number>>()

  recordWrite(key: string, slice: EndpointSlice): void {
    this.#generationsOf(key).set(slice.metadata.uid ?? '', slice.metadata.generation ?? 0)
  }

  recordDeletion(key: string, slice: EndpointSlice): void {
    this.#generationsOf(key).set(slice.metadata.uid ?? '', deleted)
  }

  forget(key: string): void {
    this.#services.delete(key)
  }

  /** Whether the cached slices of a Service lack any of this controller's writes. */
  isStale(key: string, slices: readonly EndpointSlice[]): boolean {
    const generations = this.#services.get(key)
    if (!generations) return false
    const cached = new Map(slices.map(({ metadata }) => [metadata.uid, metadata.generation ?? 0]))
    for (const [uid, generation] of generations) {
      const seen = cached.get(uid)
      if (generation === deleted ? seen !== undefined : seen === undefined || seen < generation) {
        return true
      }
    }
    return false
  }

  /** Whether another client added or changed the slice. */
  isExternalChange(key: string, { metadata }: EndpointSlice): boolean {
    const generation = this.#services.get(key)?.get(metadata.uid ?? '')
    return generation === undefined || (metadata.generation ?? 0) > generation
  }

  /** Stops tracking a deleted slice, and returns whether another client deleted it. */
  handleDeletion(key: string, { metadata }: EndpointSlice): boolean {
    const generations = this.#services.get(key)
    const generation = generations?.get(metadata.uid ?? '')
    generations?.delete(metadata.uid ?? '')
    return generation !== deleted
  }

  #generationsOf(key: string): Map<string, number> {
    let generations = this.#services.get(key)
    if (!generations) {
      generations = new Map()
      this.#services.set(key, generations)
    }
    return generations
  }
}
