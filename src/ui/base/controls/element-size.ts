import { type RefObject, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'

/** Calls `measure` before the first paint, and whenever the element's size changes. */
function useResize(
  ref: RefObject<HTMLElement | null>,
  measure: (element: HTMLElement) => void,
): void {
  const onResize = useEffectEvent(measure)
  useLayoutEffect(() => {
    const element = ref.current
    if (!element) return
    onResize(element)
    const observer = new ResizeObserver(() => onResize(element))
    observer.observe(element)
    return () => observer.disconnect()
  }, [ref])
}

/** Follows an element's client size in pixels. Undefined until the element has a nonzero size. */
export function useElementSize(ref: RefObject<HTMLElement | null>) {
  const [size, setSize] = useState<{ readonly width: number; readonly height: number }>()
  useResize(ref, ({ clientWidth: width, clientHeight: height }) => {
    if (width > 0 && height > 0) setSize({ width, height })
  })
  return size
}

/** Follows an element's height after any zoom, which is 0 until it has been laid out. */
export function useHeight(): readonly [RefObject<HTMLDivElement | null>, number] {
  const ref = useRef<HTMLDivElement>(null)
  const [height, setHeight] = useState(0)
  useResize(ref, (element) => setHeight(element.getBoundingClientRect().height))
  return [ref, height]
}
