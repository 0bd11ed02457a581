// Reads the positions of the stage's items and text from the DOM and the layout.
import { inflate, type Rect } from '../../base/rect'
import type { Subject } from '../../session/subject'
import { type SurfaceGeometry, subjectId } from '../surface/surface-geometry'
import type { ArrowObstacle } from './route'

export const TEXT_COST = 60
const ITEM_COST = 12
/** The cost of a machine's card, which makes the arrow prefer the gaps between the cards. */
const CARD_COST = 1
/** The distance that the arrow keeps from text and items, in pixels. */
const MARGIN = 2
/** How much wider a machine's name is in the overview than on its card. */
const PAINTED_NAME_SCALE = 1.8

const isMoving = (element: Element) => element.getAnimations?.().length > 0

/**
 * Measures the stage relative to `origin`, an element of 1 × 1 pixels at the stage's (0, 0). `scale` converts
 * the layout's stage pixels to the pixels of that element.
 */
export class StageMeasure {
  readonly #root: Element
  readonly #origin: DOMRect
  readonly #geometry: SurfaceGeometry
  readonly #scale: number

  constructor(origin: Element, geometry: SurfaceGeometry, scale: number) {
    this.#root = origin.closest('.surface')!.querySelector('.react-flow__viewport')!
    this.#origin = origin.getBoundingClientRect()
    this.#geometry = geometry
    this.#scale = scale
  }

  /** The whole layout of the stage. */
  get extent(): Rect {
    const { width, height } = this.#geometry
    return this.#fromLayout({ x: 0, y: 0, width, height })
  }

  /** The y coordinate of the middle of the strip kept free for an auto-pause's label. Undefined if there is none. */
  get laneY(): number | undefined {
    const { laneY } = this.#geometry
    return laneY && laneY * this.#scale
  }

  /** The part of the stage that is on the screen. */
  get visible(): Rect {
    return this.#fromScreen(this.#root.closest('.stage')!.getBoundingClientRect())
  }

  /** Returns the first subject that is on the stage, with its rectangle. Undefined if none is. */
  locate(subjects: readonly Subject[]): { subject: Subject; rect: Rect } | undefined {
    for (const subject of subjects) {
      const rect = this.#rectOf(subjectId(subject))
      if (rect) return { subject, rect }
      const laidOut = this.#geometry.rectOf(subject)
      if (laidOut) return { subject, rect: this.#fromLayout(laidOut) }
      // A machine without a card is a hidden master, if the stage has the one card that replaces the masters.
      const curtain = subject.kind === 'machine' && this.#rectOf('button:curtain')
      if (curtain) return { subject, rect: curtain }
    }
    return undefined
  }

  /** Returns the stage's text, icons and items, as obstacles for the arrow. */
  obstacles(): readonly ArrowObstacle[] {
    const obstacles: ArrowObstacle[] = []
    const add = (box: DOMRect, cost: number) => {
      if (box.width > 0) obstacles.push({ ...inflate(this.#fromScreen(box), MARGIN), cost })
    }
    const range = document.createRange()
    const texts = document.createTreeWalker(this.#root, NodeFilter.SHOW_TEXT)
    while (texts.nextNode()) {
      range.selectNode(texts.currentNode)
      add(range.getBoundingClientRect(), TEXT_COST)
    }
    for (const item of this.#root.querySelectorAll(
      '[data-subject]:not([data-subject^="wire:"]), .lucide',
    )) {
      const key = /^pod:(.*)/.exec(item.getAttribute('data-subject') ?? '')?.[1]
      // A pod that is still moving to a worker will soon show its name in its cell, so avoid that cell too.
      const cell = key && isMoving(item) && this.#geometry.rectOf({ kind: 'pod', key })
      if (cell) obstacles.push({ ...this.#fromLayout(cell), cost: TEXT_COST })
      const isCard = item.matches('[data-subject^="machine:"]')
      add(item.getBoundingClientRect(), isCard ? CARD_COST : ITEM_COST)
    }
    return obstacles
  }

  /** Returns the names of the machines as obstacles, for the overview, which paints its text on a canvas. */
  paintedObstacles(): readonly ArrowObstacle[] {
    return [...this.#geometry.rects()]
      .filter(([id]) => id.startsWith('machine:'))
      .map(([, rect]) => this.#fromLayout({ ...rect, width: rect.width * PAINTED_NAME_SCALE }))
      .map((rect) => ({ ...rect, cost: TEXT_COST }))
  }

  #fromLayout({ x, y, width, height }: Rect): Rect {
    const scale = this.#scale
    return { x: x * scale, y: y * scale, width: width * scale, height: height * scale }
  }

  #rectOf(id: string): Rect | undefined {
    const element = this.#root.querySelector(`[data-subject="${CSS.escape(id)}"]`)
    const box = element?.getBoundingClientRect()
    if (!box?.width || (id.startsWith('pod:') && isMoving(element!))) return undefined
    return this.#fromScreen(box)
  }

  #fromScreen({
    left,
    top,
    width,
    height,
  }: Pick<DOMRect, 'left' | 'top' | 'width' | 'height'>): Rect {
    const zoom = this.#origin.width
    return {
      x: Math.round((left - this.#origin.left) / zoom),
      y: Math.round((top - this.#origin.top) / zoom),
      width: Math.round(width / zoom),
      height: Math.round(height / zoom),
    }
  }
}
