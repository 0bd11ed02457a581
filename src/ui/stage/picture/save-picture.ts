import './picture.css'
import { domToCanvas } from 'modern-screenshot'
import { downloadBlob } from '../../base/sharing/download'
import type { Page } from '../../session/owners/page'
import { notify } from '../../session/view/ui-state'
import { mountProgressStore } from '../cards/mounted-parts'
import { PICTURE_RATIO, type PictureSubject, pictureStore } from './picture-state'
import { captureWithCloseUp } from './with-close-up'

/** The limits of a picture in pixels. Safari on iOS allows no canvas with a larger area. */
const AREA_MAX = 4096 * 4096
const SIDE_MAX = 16_000
/** The most DOM elements in a picture. `domToCanvas` blocks the page while it copies each one's computed style. */
const ELEMENTS_MAX = 6000
/** A resize takes a frame each to be observed, rendered, measured and painted. */
const FRAMES_MIN = 4
const FRAMES_MAX = 120
/** The space above and below the content, in stage pixels. The layouts leave some at the sides. */
const MARGIN = 6
/** Styles that a still picture doesn't need, or that repeat others. Skipping them saves time. */
const UNNEEDED_STYLES =
  /^(--|animation|transition|(over)?scroll|view-|offset|corner|caret)|block|inline|(start|end)-radius/
const CONTROLS =
  '.close-up-cone, .close-up-close, .cu-chooser > :not(b), .stage-tools, .item-controls, .item-button, .add-worker, .scroll-bar, .message-legend, .overview-tip, .react-flow__attribution, [role="dialog"]'

/** Downloads the whole stage as a PNG, wherever the user has panned or zoomed. */
export async function savePicture(page: Page): Promise<void> {
  const { subject } = pictureStore(page).getState()
  if (!subject || subject.element.closest('[data-capturing]')) return
  const { element, flow } = subject
  const stage = element.parentElement!
  const viewport = flow.getViewport()
  stage.toggleAttribute('data-capturing', true)
  try {
    await showWhole(page, subject)
    if (element.querySelectorAll('*').length > ELEMENTS_MAX) {
      throw new Error('The stage has too many objects. Filter them, then retry.')
    }
    const canvas = await captureWithCloseUp(element, (part) =>
      domToCanvas(part, {
        scale: PICTURE_RATIO,
        includeStyleProperties: [...getComputedStyle(element)].filter(
          (name) => !UNNEEDED_STYLES.test(name),
        ),
        filter: (node) => !(node instanceof Element && node.matches(CONTROLS)),
      }),
    )
    const context = canvas.getContext('2d')!
    context.globalCompositeOperation = 'destination-over'
    context.fillStyle = getComputedStyle(stage.closest('.arranged-stage')!).backgroundColor
    context.fillRect(0, 0, canvas.width, canvas.height)
    const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve))
    if (!blob) throw new Error('The picture is too large. Filter the objects, then retry.')
    const name = `kubarium-${element.dataset.arrangement}.png`
    downloadBlob(name, blob)
    notify(page, `Saved ${name}.`)
  } finally {
    Object.assign(element.style, { width: '', height: '' })
    stage.toggleAttribute('data-capturing', false)
    void flow.setViewport(viewport)
  }
}

/**
 * Resizes the surface to its whole content, because the stage renders only what is in view. The
 * layout depends on the frame around the surface, so it doesn't change.
 */
async function showWhole(page: Page, subject: PictureSubject): Promise<void> {
  const { element, flow, width, scale } = subject
  const height = subject.height + 2 * MARGIN
  const limit = Math.min(Math.sqrt(AREA_MAX / (width * height)), SIDE_MAX / Math.max(width, height))
  const zoom = Math.min(scale, limit / PICTURE_RATIO)
  element.style.width = `${Math.floor(width * zoom)}px`
  element.style.height = `${Math.floor(height * zoom)}px`
  await flow.setViewport({ x: 0, y: MARGIN * zoom, zoom })
  let stillFrames = 0
  for (let frame = 0; frame < FRAMES_MAX && stillFrames < FRAMES_MIN; frame += 1) {
    await new Promise(requestAnimationFrame)
    const isMounted =
      element.dataset.level === 'overview' || mountProgressStore(page.run).getState().complete
    stillFrames = isMounted && !element.dataset.moving ? stillFrames + 1 : 0
  }
  // Pods that were just mounted are still fading in.
  for (const animation of element.getAnimations({ subtree: true })) {
    if (animation instanceof CSSTransition) animation.finish()
  }
}
