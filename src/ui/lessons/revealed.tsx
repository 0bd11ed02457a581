import { type ReactNode, useEffect, useId, useRef } from 'react'

interface Props {
  readonly label: string
  readonly className?: string
  readonly testId?: string
  readonly children: ReactNode
}

/**
 * A part of the lesson that scrolls into view when it appears. It also takes the keyboard focus, unless
 * the user is working outside the lesson. A screen reader then reads its text as its description.
 */
export function Revealed({ label, className = '', testId, children }: Props) {
  const element = useRef<HTMLFieldSetElement>(null)
  const textId = useId()
  useEffect(() => {
    const part = element.current
    return part ? whenInFront(part, () => reveal(part)) : undefined
  }, [])
  return (
    <fieldset
      ref={element}
      tabIndex={-1}
      aria-label={label}
      aria-describedby={textId}
      className={`lesson-section ${className}`}
      data-testid={testId}
    >
      <div id={textId} className="contents">
        {children}
      </div>
    </fieldset>
  )
}

/** Calls `act` now, or once no other tab covers the lesson. Returns a function that ends that wait. */
function whenInFront(part: HTMLElement, act: () => void): () => void {
  if (part.offsetParent) {
    act()
    return () => {}
  }
  const observer = new ResizeObserver(() => {
    if (!part.offsetParent) return
    observer.disconnect()
    act()
  })
  observer.observe(part)
  return () => observer.disconnect()
}

function reveal(part: HTMLElement): void {
  const focused = document.activeElement
  if (focused === document.body || focused?.closest('.lesson-panel')) {
    part.focus({ preventScroll: true })
  }
  part.scrollIntoView({ block: 'nearest' })
}
