import { useEffect, useRef } from 'react'
import { pageStore } from '../../base/stores'
import { type Palette, usePalette } from '../../base/theme/palette'
import { useTheme } from '../../base/theme/theme'
import { SPRITE_ICONS, STROKE } from '../../marks/sprite-icon'
import { useCells } from '../stage-context'

/** The generated sprite sheets, as data URLs keyed by theme. */
const useSpriteSheets = pageStore<{ readonly [theme: string]: string }>(() => ({}))

/** Returns whether the sprite sheet for the current theme is ready. */
export function useHasSpriteSheet(): boolean {
  const theme = useTheme()
  return useSpriteSheets((sheets) => sheets[theme] !== undefined)
}

/**
 * The number of pods at which the icon sprite sheet is generated, so that it is ready before it is
 * needed.
 */
const PODS_MIN = 75

/**
 * Generates a sprite sheet with every pod icon in every color. The browser processes each inline
 * SVG in every frame, but a background image only when it changes.
 */
export function IconSpriteSheet() {
  const theme = useTheme()
  const sheet = useSpriteSheets((sheets) => sheets[theme])
  const isNeeded = useCells().podIndex.count >= PODS_MIN
  if (sheet) return <style>{`.sign-picture{background-image:url(${sheet})}`}</style>
  return isNeeded ? <SpriteSheetGenerator key={theme} theme={theme} /> : null
}

/** Renders the icons as hidden SVGs and copies them into the sprite sheet. */
function SpriteSheetGenerator({ theme }: { readonly theme: string }) {
  const frame = useRef<HTMLDivElement>(null)
  const palette = usePalette()
  useEffect(() => {
    if (!frame.current) return
    const paths = [...frame.current.querySelectorAll('svg')].map(pathOf)
    void renderSpriteSheet(paths, palette).then((sheet) =>
      useSpriteSheets.setState({ [theme]: sheet }),
    )
  }, [palette, theme])
  return (
    <div ref={frame} hidden>
      {Object.entries(SPRITE_ICONS).map(([name, Icon]) => (
        <Icon key={name} />
      ))}
    </div>
  )
}

/** The side length of a Lucide icon's `viewBox`. */
const VIEW_BOX_SIZE = 24
/**
 * The side length of an icon in the sprite sheet, in pixels. It is large enough for the detail zoom
 * level and for high-DPI screens.
 */
const SPRITE_SIZE = 64
/** The rows of the sprite sheet. The order must match sprite-icon.css. */
const TONES = ['green', 'blue', 'amber', 'red', 'grey'] as const satisfies (keyof Palette)[]

/** Converts an SVG icon to a `Path2D`. The icons consist only of paths and circles. */
function pathOf(svg: SVGSVGElement): Path2D {
  const all = new Path2D()
  for (const { attributes } of svg.children) {
    const read = (name: string) => attributes.getNamedItem(name)?.value ?? ''
    if (read('d')) all.addPath(new Path2D(read('d')))
    else {
      const circle = new Path2D()
      circle.arc(Number(read('cx')), Number(read('cy')), Number(read('r')), 0, 2 * Math.PI)
      all.addPath(circle)
    }
  }
  return all
}

/**
 * Rasterizes the icons and returns a data URL. The sheet is a bitmap, because an SVG image would be
 * laid out and painted again at each use.
 */
async function renderSpriteSheet(paths: readonly Path2D[], palette: Palette): Promise<string> {
  const canvas = new OffscreenCanvas(paths.length * SPRITE_SIZE, TONES.length * SPRITE_SIZE)
  const ctx = canvas.getContext('2d')!
  ctx.lineWidth = STROKE
  ctx.lineCap = 'round'
  ctx.lineJoin = 'round'
  TONES.forEach((tone, row) => {
    ctx.strokeStyle = palette[tone]
    paths.forEach((path, column) => {
      ctx.setTransform(
        SPRITE_SIZE / VIEW_BOX_SIZE,
        0,
        0,
        SPRITE_SIZE / VIEW_BOX_SIZE,
        column * SPRITE_SIZE,
        row * SPRITE_SIZE,
      )
      ctx.stroke(path)
    })
  })
  const sheet = await toDataUrl(await canvas.convertToBlob())
  const image = new Image()
  image.src = sheet
  await image.decode()
  return sheet
}

function toDataUrl(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(String(reader.result))
    reader.onerror = () => reject(reader.error)
    reader.readAsDataURL(blob)
  })
}
