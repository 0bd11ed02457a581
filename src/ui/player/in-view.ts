// An IntersectionObserver without a root uses the top-level viewport, even across origins.
const listeners = new Set<() => void>()
let isIntersecting = false

function notify(): void {
  for (const listener of listeners) listener()
}

const frame = document.createElement('div')
frame.style.cssText = 'position: fixed; inset: 10%; visibility: hidden'
document.body.append(frame)
document.addEventListener('visibilitychange', notify)
new IntersectionObserver((entries) => {
  isIntersecting = entries.at(-1)!.isIntersecting
  notify()
}).observe(frame)

/** Whether more than an edge of the player is on the screen. */
export const isInView = (): boolean => isIntersecting && !document.hidden

export function subscribeToView(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export function whenInView(): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (!isInView()) return
      unsubscribe()
      resolve()
    }
    const unsubscribe = subscribeToView(check)
    check()
  })
}
