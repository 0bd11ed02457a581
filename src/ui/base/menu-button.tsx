import { ChevronDown, type LucideIcon } from 'lucide-react'
import { Suspense, useRef, useState } from 'react'
import { lazyWithRetry } from './lazy-with-retry'

const MenuList = lazyWithRetry(() => import('./menu-list'))

/** An item in the menu of a `MenuButton`. */
export interface MenuEntry {
  readonly id: string
  readonly label: string
  readonly icon: LucideIcon
  readonly keys?: string
  /** Whether a toggle item is on. Undefined for an ordinary item. */
  readonly pressed?: boolean
  run(): void
}

interface Props {
  readonly label: string
  readonly entries: readonly MenuEntry[]
  readonly testId?: string
}

/** A button that opens a menu. The menu's code is loaded lazily, on first use. */
export function MenuButton({ label, entries, testId }: Props) {
  const [open, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  return (
    <>
      <button
        ref={button}
        type="button"
        className="btn gap-1 pr-1.5"
        aria-haspopup="menu"
        aria-expanded={open}
        data-testid={testId}
        onClick={() => setOpen(true)}
      >
        {label} <ChevronDown size={14} aria-hidden className="text-muted" />
      </button>
      {open && (
        <Suspense>
          <MenuList
            label={label}
            entries={entries}
            anchor={button}
            onClose={() => {
              setOpen(false)
              button.current?.focus()
            }}
          />
        </Suspense>
      )}
    </>
  )
}
