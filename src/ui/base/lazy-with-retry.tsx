import { type ComponentType, createElement, lazy, useState } from 'react'

/** A reset callback for each lazy component that failed to load. */
const pendingRetries = new Set<() => void>()

/** Makes the lazy components that failed to load try again on their next render. */
export function retryFailedImports(): void {
  for (const retry of pendingRetries) retry()
  pendingRetries.clear()
}

interface Part<P> {
  readonly default: ComponentType<P>
}

type LazyComponent<P> = ComponentType<P> & {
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
export function lazyWithRetry<P extends object>(load: () => Promise<Part<P>>): LazyComponent<P> {
  let tries = 0
  let loaded: ComponentType<P> | undefined
  const onLoaded = (module: Part<P>) => {
    loaded = module.default
    return module
  }
  const createLazy = (loader: () => Promise<Part<P>>) =>
    lazy(() =>
      loader().then(onLoaded, (error) => {
        const [url] = /https?:[^\s?]+\.js/.exec(String(error)) ?? []
        const retryUrl = `${url}?try=${++tries}`
        pendingRetries.add(() => {
          current = createLazy(url ? () => import(/* @vite-ignore */ retryUrl) : load)
        })
        throw error
      }),
    ) as unknown as ComponentType<P>
  let current = createLazy(load)
  // biome-ignore lint/correctness/noComponentHookFactories: called once per component, at module level
  const LazyWrapper = (props: P) => {
    const [Component] = useState(() => loaded ?? current)
    return createElement(Component, props)
  }
  const preload = () =>
    load()
      .then(onLoaded, () => undefined)
      .then(() => undefined)
  return Object.assign(LazyWrapper, { preload })
}
