import {
  CalendarClock,
  Copy,
  Cpu,
  Database,
  Layers,
  ListChecks,
  type LucideIcon,
  Package,
  Radar,
} from 'lucide-react'
import type { KindIcon as Name } from '../kinds/kind'

const ICONS: { readonly [name in Name]: LucideIcon } = {
  calendar: CalendarClock,
  chip: Cpu,
  copies: Copy,
  database: Database,
  layers: Layers,
  list: ListChecks,
  radar: Radar,
}

/** Renders the icon of a kind, or a generic box if the kind has none. */
export function KindIcon({ name, size }: { readonly name?: Name; readonly size: number }) {
  const Icon = name ? ICONS[name] : Package
  return <Icon size={size} aria-hidden className="shrink-0 text-accent" />
}
