import { Check, CircleAlert, CircleDot, type LucideIcon, Minus, X } from 'lucide-react'
import type { Tone } from '../kinds/kind'

const ICONS: { readonly [tone in Tone]: LucideIcon } = {
  green: Check,
  blue: CircleDot,
  amber: CircleAlert,
  red: X,
  grey: Minus,
}

/** The CSS class that sets the text color for each tone. */
export const toneTextClass: { readonly [tone in Tone]: string } = {
  green: 'text-green',
  blue: 'text-blue',
  amber: 'text-amber',
  red: 'text-red',
  grey: 'text-muted',
}

/** Renders the icon for a tone, so that no state is conveyed by color alone. */
export function ToneIcon({ tone, size = 14 }: { readonly tone: Tone; readonly size?: number }) {
  const Icon = ICONS[tone]
  return (
    <Icon size={size} strokeWidth={2.5} aria-hidden className={`shrink-0 ${toneTextClass[tone]}`} />
  )
}
