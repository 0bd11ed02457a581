import './pod-cube.css'
import type { SVGProps } from 'react'

/** The drawings of a pod. Its state changes the fill and the sign, but never the outline. */
export type CubeLook =
  'ready' | 'old' | 'starting' | 'missing' | 'lost' | 'failing' | 'leaving' | 'done'

/** The SVG paths of a cube, in a square of this size. The canvases paint the same paths. */
export const CUBE_SIZE = 32
export const CUBE_PATHS = {
  outline: 'M16 2.5 28 9.3v13.4L16 29.5 4 22.7V9.3z',
  top: 'M16 2.5 28 9.3 16 16 4 9.3z',
  side: 'm16 16 12-6.7v13.4L16 29.5z',
}
/** What stands inside the outline of a cube that isn't solid. */
export const CUBE_SIGNS: { readonly [look in CubeLook]?: string } = {
  starting: 'M4 9.3 16 16l12-6.7M16 16v13.5',
  missing: '',
  lost: 'M13 13.3c0-4 6-4 6 0 0 2.3-3 2-3 4.7m0 3.5v.1',
  failing: 'M16 10.5v7m0 4v.1',
  leaving: 'M11.5 16h9',
  done: 'm11 16.5 3.5 3.5 6.5-7.5',
}

interface Props extends SVGProps<SVGSVGElement> {
  readonly look: CubeLook
  /** In pixels. */
  readonly size: number
}

/** The one drawing of a pod, at every size. It has the color of the nearest `data-hue`. */
export function Cube({ look, size, ...rest }: Props) {
  const sign = CUBE_SIGNS[look]
  return (
    <svg
      {...rest}
      className="cube"
      data-cube={look}
      width={size}
      height={size}
      viewBox="0 0 32 32"
      aria-hidden
    >
      <path d={CUBE_PATHS.outline} />
      {sign === undefined ? (
        <>
          <path d={CUBE_PATHS.top} fill="#fff" fillOpacity={0.38} />
          <path d={CUBE_PATHS.side} fill="#000" fillOpacity={0.2} />
        </>
      ) : (
        <path d={sign} />
      )}
    </svg>
  )
}
