import type { LucideIcon } from 'lucide-react'
import type { ComponentProps } from 'react'

interface Props extends ComponentProps<'button'> {
  readonly variant?: 'primary' | 'quiet' | 'danger'
  /** Stands before the text. */
  readonly icon?: LucideIcon
}

/** A button with text. It submits a form only with `type="submit"`. */
export function Button({ variant, icon: Icon, className, children, ...rest }: Props) {
  const classes = ['btn', variant && `btn-${variant}`, className].filter(Boolean).join(' ')
  return (
    <button type="button" className={classes} {...rest}>
      {Icon && <Icon size={14} aria-hidden />}
      {children}
    </button>
  )
}
