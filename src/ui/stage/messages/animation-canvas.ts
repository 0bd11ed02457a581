// What the canvases of messages and of requests have in common.
import { canvasRatio } from '../picture/picture-state'

/**
 * The longest time step of one frame, in milliseconds, so that messages don't jump after a stall.
 */
export const STEP_MAX_MS = 100

/**
 * Resizes the canvas to match the stage, and returns the number of canvas pixels per screen pixel.
 */
export function resizeCanvas(canvas: HTMLCanvasElement, width: number, height: number): number {
  const ratio = canvasRatio()
  const pixelWidth = Math.max(1, Math.round(width * ratio))
  const pixelHeight = Math.max(1, Math.round(height * ratio))
  if (canvas.width !== pixelWidth || canvas.height !== pixelHeight) {
    canvas.width = pixelWidth
    canvas.height = pixelHeight
  }
  return pixelWidth / width
}
