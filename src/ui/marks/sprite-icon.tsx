import './sprite-icon.css'
import {
  Check,
  Circle,
  CircleDashed,
  CircleDot,
  CircleHelp,
  Flag,
  Hourglass,
  Layers2,
  Minus,
  PowerOff,
  RotateCw,
  X,
} from 'lucide-react'
import { createContext, useContext } from 'react'

export const SPRITE_ICONS = {
  Check,
  Circle,
  CircleDashed,
  CircleDot,
  CircleHelp,
  Flag,
  Hourglass,
  Layers2,
  Minus,
  PowerOff,
  RotateCw,
  X,
}

/** The names of the icons in the sprite sheet. Add an icon to `SPRITE_ICONS` before using it. */
export type SpriteIconName = keyof typeof SPRITE_ICONS

const NAMES = Object.keys(SPRITE_ICONS)
/** The stroke width of an icon, in SVG user units. */
export const STROKE = 2.5

/** Whether icons are drawn from the sprite sheet instead of as inline SVG. */
export const SpriteSheetEnabled = createContext(false)

interface Props {
  readonly icon: SpriteIconName
  /** The icon's width and height, in pixels. */
  readonly size: number
}

/** Renders a pod's icon in the surrounding tone, from the sprite sheet or as inline SVG. */
export function SpriteIcon({ icon, size }: Props) {
  const Icon = SPRITE_ICONS[icon]
  const useSprite = useContext(SpriteSheetEnabled)
  if (!useSprite) return <Icon size={size} strokeWidth={STROKE} aria-hidden className="shrink-0" />
  const column = `${(100 * NAMES.indexOf(icon)) / (NAMES.length - 1)}%`
  const style = { width: size, height: size, backgroundPositionX: column }
  return <span className="sign-picture" style={style} aria-hidden />
}
