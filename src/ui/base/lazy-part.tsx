import { type ComponentType, createElement, lazy, useState } from 'react'

/** A reset callback for each lazy component that failed to load. */
const failed = new Set<() => void>()

/** Makes the lazy components that failed to load try again on their next render. */
export function retryFailedParts(): void {
  for (const retry of failed) retry()
  failed.clear()
}

interface Part<P> {
  readonly default: ComponentType<P>
}

type LazyPart<P> = ComponentType<P> & {
  /**
   * Loads the component before its first render, so that it renders synchronously. A suspended
   * component must wait until React is idle, which can take long while the cluster is busy.
   */
  preload(): Promise<void>
}

/**
 * Like React's `lazy`, but a failed load can be retried. Browsers also cache a failed import by
 * URL, so the retry takes the URL from the error message and adds a query string.
 */
export function lazyPart<P extends object>(load: () => Promise<Part<P>>): LazyPart<P> {
  let tries = 0
  let loaded: ComponentType<P> | undefined
  const keep = (part: Part<P>) => {
    loaded = part.default
    return part
  }
  const fresh = (from: () => Promise<Part<P>>) =>
    lazy(() =>
      from().then(keep, (error) => {
        const [address] = /https?:[^\s?]+\.js/.exec(String(error)) ?? []
        const again = `${address}?try=${++tries}`
        failed.add(() => {
          current = fresh(address ? () => import(/* @vite-ignore */ again) : load)
        })
        throw error
      }),
    ) as unknown as ComponentType<P>
  let current = fresh(load)
  // biome-ignore lint/correctness/noComponentHookFactories: called once per component, at module level
  const LazyPart = (props: P) => {
    const [Part] = useState(() => loaded ?? current)
    return createElement(Part, props)
  }
  const preload = () =>
    load()
      .then(keep, () => undefined)
      .then(() => undefined)
  return Object.assign(LazyPart, { preload })
}
