import type { LucideIcon } from 'lucide-react'
import type { ComponentProps } from 'react'
import { Button } from './button'
import { Tip } from './tip'

interface Props extends Omit<ComponentProps<'button'>, 'children' | 'title'> {
  readonly icon: LucideIcon
  /** The button's accessible name. Also its tooltip, unless `tip` is set. */
  readonly label: string
  readonly tip?: string
  readonly keys?: string
  /** Whether a toggle button is on. Undefined for an ordinary button. */
  readonly pressed?: boolean
}

/** A square button with an icon. Its name and keyboard shortcut appear in the tooltip. */
export function IconButton(props: Props) {
  const { icon: Icon, label, tip = label, keys, pressed, className = '', ...rest } = props
  return (
    <Tip text={tip} keys={keys}>
      <Button
        aria-label={label}
        aria-pressed={pressed}
        className={`size-7 shrink-0 px-0 ${className}`}
        {...rest}
      >
        <Icon size={15} aria-hidden className="shrink-0" />
      </Button>
    </Tip>
  )
}
