import { type ComponentType, createElement, lazy, useState } from 'react'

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

/** Like React's `lazy`, but the component can be preloaded. */
export function lazyComponent<P extends object>(load: () => Promise<Part<P>>): LazyComponent<P> {
  let loaded: ComponentType<P> | undefined
  const loadAndKeep = async () => {
    const module = await load()
    loaded = module.default
    return module
  }
  const suspending = lazy(loadAndKeep) as unknown as ComponentType<P>
  // biome-ignore lint/correctness/noComponentHookFactories: called once per component, at module level
  const LazyWrapper = (props: P) => {
    const [Component] = useState(() => loaded ?? suspending)
    return createElement(Component, props)
  }
  // If the module throws, the first render reports that.
  const preload = () => loadAndKeep().then(ignore, ignore)
  return Object.assign(LazyWrapper, { preload })
}

const ignore = (): void => {}
