import './sign.css'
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
  RotateCw,
  X,
} from 'lucide-react'
import { createContext, useContext } from 'react'

export const SIGNS = {
  Check,
  Circle,
  CircleDashed,
  CircleDot,
  CircleHelp,
  Flag,
  Hourglass,
  Layers2,
  Minus,
  RotateCw,
  X,
}

/** The names of the icons in the sprite sheet. Add an icon to `SPRITE_ICONS` before using it. */
export type SignName = keyof typeof SIGNS

const NAMES = Object.keys(SIGNS)
/** The stroke width of an icon, in SVG user units. */
export const STROKE = 2.5

/** Whether icons are drawn from the sprite sheet instead of as inline SVG. */
export const AsPicture = createContext(false)

interface Props {
  readonly icon: SignName
  /** The icon's width and height, in pixels. */
  readonly size: number
}

/** Renders a pod's icon in the surrounding tone, from the sprite sheet or as inline SVG. */
export function Sign({ icon, size }: Props) {
  const Icon = SIGNS[icon]
  const asPicture = useContext(AsPicture)
  if (!asPicture) return <Icon size={size} strokeWidth={STROKE} aria-hidden className="shrink-0" />
  const column = `${(100 * NAMES.indexOf(icon)) / (NAMES.length - 1)}%`
  const style = { width: size, height: size, backgroundPositionX: column }
  return <span className="sign-picture" style={style} aria-hidden />
}
