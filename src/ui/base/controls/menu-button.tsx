import type { LucideIcon } from 'lucide-react'
import {
  type KeyboardEvent,
  type ReactNode,
  Suspense,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { isFocusedByPointer } from '../input/modality'
import { lazyComponent } from '../loading/lazy-component'

const MenuList = lazyComponent(() => import('./menu-list'))

/** An item in the menu of a `MenuButton`. */
export interface MenuEntry {
  readonly id: string
  readonly label: string
  readonly icon?: LucideIcon
  readonly keys?: string
  /** Whether a toggle item is on. Undefined for an ordinary item. */
  readonly pressed?: boolean
  readonly isDisabled?: boolean
  run(): void
}

export type MenuGroups = readonly (readonly MenuEntry[])[]

interface Props {
  /** The accessible name of the button and its menu. */
  readonly label: string
  readonly className: string
  readonly testId: string
  readonly children: ReactNode
  /** Returns the items when the menu opens. A line separates the groups. */
  groups(): MenuGroups
}

/** A button that opens a menu. The menu's code is loaded lazily, on first use. */
export function MenuButton({ label, groups, className, testId, children }: Props) {
  const [shown, setShown] = useState<MenuGroups>()
  const button = useRef<HTMLButtonElement>(null)
  // The chosen item runs once the menu has released the focus, so that it can move the focus on.
  const chosen = useRef<MenuEntry>(undefined)
  useEffect(() => {
    const entry = chosen.current
    if (shown || !entry) return
    chosen.current = undefined
    button.current?.focus()
    entry.run()
  }, [shown])
  // React Aria takes the click that a key produces for a screen reader's, and then doesn't reliably
  // focus the first item. So the keys open the menu themselves.
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && (event.key !== ' ' || isFocusedByPointer())) return
    event.preventDefault()
    setShown(groups())
  }
  return (
    <>
      <button
        ref={button}
        type="button"
        className={className}
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={shown !== undefined}
        data-testid={testId}
        onClick={() => setShown(groups())}
        onKeyDown={onKeyDown}
      >
        {children}
      </button>
      {shown && (
        <Suspense fallback={<PendingMenu onCancel={() => setShown(undefined)} />}>
          <MenuList
            label={label}
            groups={shown}
            anchor={button}
            onChoose={(entry) => {
              chosen.current = entry
            }}
            onClose={() => {
              setShown(undefined)
              button.current?.focus()
            }}
          />
        </Suspense>
      )}
    </>
  )
}

/** Cancels a menu whose code is still loading, on Escape or once the user turns to something else. */
function PendingMenu({ onCancel }: { onCancel(): void }) {
  // The listeners must be gone before the loaded menu takes the focus.
  useLayoutEffect(() => {
    const listening = new AbortController()
    const options = { capture: true, signal: listening.signal }
    const onKeyDown = (event: globalThis.KeyboardEvent) => {
      if (event.key !== 'Escape') return
      event.stopPropagation()
      onCancel()
    }
    addEventListener('keydown', onKeyDown, options)
    addEventListener('pointerdown', onCancel, options)
    addEventListener('focusin', onCancel, options)
    return () => listening.abort()
  }, [onCancel])
  return null
}
