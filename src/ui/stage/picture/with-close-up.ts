import { boundsOf, conePath } from '../close-ups/cone'
import { PICTURE_RATIO } from './picture-state'

type Capture = (element: HTMLElement) => Promise<HTMLCanvasElement>

/** Captures the stage and any open close-up in one canvas, with the cone that links the close-up to its card. */
export async function captureWithCloseUp(
  surface: HTMLElement,
  capture: Capture,
): Promise<HTMLCanvasElement> {
  const band = surface.closest('.arranged-stage')?.querySelector<HTMLElement>('.close-up-band')
  if (!band) return capture(surface)
  const [view, closeUp] = [surface.getBoundingClientRect(), band.getBoundingClientRect()]
  const card = boundsOf([...surface.querySelectorAll('[data-opened]')])
  const frame = band.querySelector('.close-up')!.getBoundingClientRect()
  const { fill, zIndex } = getComputedStyle(band.querySelector('.close-up-cone')!)
  const width = Math.max(view.width, closeUp.width)
  const upper = band.dataset.side === 'above' ? closeUp : view
  /** Converts a rectangle inside the stage or the close-up from screen coordinates to those of the picture. */
  const place = (part: DOMRect, rect = part) => {
    const [x, y] = [(width - part.width) / 2, part === upper ? 0 : upper.height]
    return new DOMRect(x + rect.x - part.x, y + rect.y - part.y, rect.width, rect.height)
  }
  const canvas = document.createElement('canvas')
  canvas.width = width * PICTURE_RATIO
  canvas.height = (view.height + closeUp.height) * PICTURE_RATIO
  const context = canvas.getContext('2d')!
  const draw = async (element: HTMLElement, at: DOMRect) =>
    context.drawImage(await capture(element), at.x, at.y, at.width, at.height)
  context.scale(PICTURE_RATIO, PICTURE_RATIO)
  await Promise.all([draw(surface, place(view)), draw(band, place(closeUp))])
  context.fillStyle = fill
  if (Number(zIndex) < 0) context.globalCompositeOperation = 'destination-over'
  if (card) context.fill(new Path2D(conePath(place(view, card), place(closeUp, frame))))
  return canvas
}
