// Finds the text in a part of the page that breaks a rule of src/ui/stage/SPEC.md.
import type { Page } from '@playwright/test'

interface Box {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

interface TextLine {
  readonly text: string
  readonly box: Box
  /** The font's size on the screen, in pixels. */
  readonly size: number
  /** The boxes of the ancestors that hide what overflows them. */
  readonly clips: readonly Box[]
}

interface Measured {
  readonly stage: Box
  readonly lines: readonly TextLine[]
  readonly cards: readonly { readonly name: string; readonly box: Box }[]
}

const CARDS = [
  'machine',
  'pod',
  'deployment',
  'workload',
  'service',
  'gate',
  'visitors',
  'door',
  'app-card',
]
/** Boxes that share less than this don't overlap, in pixels. */
const TOLERANCE = 1.5
const SIDE_MARGIN = 8
const TYPE_SIZE_MIN = 11.9

/** Runs in the page. */
function measure(graph: HTMLElement, cardIds: readonly string[]): Measured {
  const boxOf = (element: Element): Box => element.getBoundingClientRect().toJSON()
  const isShown = (element: Element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
  const lines: TextLine[] = []
  const range = document.createRange()
  const texts = document.createTreeWalker(graph, NodeFilter.SHOW_TEXT)
  while (texts.nextNode()) {
    const [text, element] = [
      texts.currentNode.textContent!.trim(),
      texts.currentNode.parentElement!,
    ]
    if (!text || !isShown(element) || element.closest('.react-flow__attribution')) continue
    const clips: Box[] = []
    const scrollers: Box[] = []
    for (
      let outer = element;
      outer !== graph && !outer.matches('.react-flow, .surface');
      outer = outer.parentElement!
    ) {
      const { overflow, contain } = getComputedStyle(outer)
      if (overflow.includes('auto')) scrollers.push(boxOf(outer))
      else if (overflow !== 'visible' || contain === 'strict') clips.push(boxOf(outer))
    }
    const zoomed = element.closest<HTMLElement>('.stage-card, .pod-cell') ?? graph
    const zoom = zoomed.getBoundingClientRect().width / zoomed.offsetWidth
    const size = Number.parseFloat(getComputedStyle(element).fontSize) * zoom
    range.selectNodeContents(texts.currentNode)
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      // A line's box has empty room above and below its letters.
      const box = { left, right, top: top + height / 5, bottom: bottom - height / 5 }
      // The user can scroll to a line that is partly out of view.
      if (scrollers.every((view) => view.top <= top && bottom <= view.bottom))
        lines.push({ text, box, size, clips })
    }
  }
  const cards = cardIds
    .flatMap((id) => [...graph.querySelectorAll<HTMLElement>(`[data-testid="${id}"]`)])
    .filter(isShown)
    .map((card) => ({ name: card.dataset.name ?? card.dataset.testid!, box: boxOf(card) }))
  return { stage: boxOf(graph), lines, cards }
}

const overlap = (a: Box, b: Box): boolean =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > TOLERANCE

const isInside = (a: Box, b: Box): boolean =>
  Math.min(a.left - b.left, b.right - a.right, a.top - b.top, b.bottom - a.bottom) >= -TOLERANCE

/** Returns a line for each rule that is broken in the element with this test id. */
export async function clutterOn(page: Page, testId = 'graph'): Promise<readonly string[]> {
  const { stage, lines, cards } = await page.getByTestId(testId).evaluate(measure, CARDS)
  // A card hides a word that doesn't fit by wrapping all of it out of its box.
  const shown = lines.filter(({ box, clips }) =>
    [stage, ...clips].every((one) => overlap(box, one)),
  )
  return shown.flatMap(({ text, box, size, clips }, index) => {
    const covered = shown.slice(index + 1).filter((other) => overlap(box, other.box))
    const crossed = cards.filter((card) => overlap(box, card.box) && !isInside(box, card.box))
    const isAtSide = Math.min(box.left - stage.left, stage.right - box.right) < SIDE_MARGIN
    return [
      ...covered.map((other) => `overlap: “${text}” covers “${other.text}”`),
      ...crossed.map(({ name }) => `border: “${text}” lies on the border of ${name}`),
      ...(clips.every((clip) => isInside(box, clip)) ? [] : [`cut: “${text}” is cut`]),
      ...(size < TYPE_SIZE_MIN ? [`size: “${text}” has type of ${size.toFixed(1)} px`] : []),
      ...(isAtSide ? [`side: “${text}” touches the stage's side`] : []),
    ]
  })
}
