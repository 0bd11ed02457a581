import { expect, it } from 'vitest'
import { randomStream } from '#engine/sim/random'
import { overlaps, type Rect } from '../../base/rect'
import { presenterTypeScale } from '../../session/view/presenter-mode'
import { arrangeWindow, chooseArrangement } from './arrange'
import type { WindowInput } from './input'

const SEEDS = 1_500

/** A workshop in a window of 1366×657. */
const laptop: WindowInput = {
  width: 1366,
  height: 532,
  windowHeight: 657,
  stageBarsHeight: 36,
  typeScale: 1,
  text: 'workshop',
  open: ['lesson', 'terminal'],
  shows: { tabs: true, terminal: true, browser: false },
  terminalUse: 'usual',
  isBrowserEnlarged: false,
  hasCloseUp: false,
  needsStage: true,
  own: {},
}
const all = { tabs: true, terminal: true, browser: true }
const typist: WindowInput = {
  ...laptop,
  text: undefined,
  file: 'manifest',
  open: ['manifest', 'terminal'],
}

function randomInput(seed: number): WindowInput {
  const random = randomStream(seed, 'desk')
  const pick = <const T>(choices: readonly T[]): T => choices[random.below(choices.length)]!
  const width = pick([1280, 1366, random.between(720, 1280), random.between(1280, 3000)])
  const height = pick([300, 515, random.between(300, 1400)])
  const [tabs, terminal, browser] = [random.chance(800), random.chance(600), random.chance(500)]
  const stored = random.between(240, 2000)
  const panelWidths = { lesson: stored, writing: stored, presenter: stored, terminal: stored }
  const terminalHeight = random.between(96, 1200)
  const input: WindowInput = {
    ...laptop,
    width,
    windowHeight: height + 125,
    stageBarsHeight: pick([0, 36, 68]),
    typeScale: pick([1, 1, presenterTypeScale(width, height)]),
    text: tabs ? pick([undefined, 'lesson', 'typing', 'writing', 'review', 'workshop']) : undefined,
    file: tabs ? pick([undefined, 'manifest', 'script']) : undefined,
    open: terminal ? ['terminal'] : [],
    shows: { tabs, terminal, browser },
    terminalUse: pick(['usual', 'usual', 'typing', 'fullScreen']),
    isBrowserEnlarged: browser && random.chance(200),
    hasCloseUp: random.chance(300),
    own: pick([{}, { manifestWidth: stored, panelWidths, terminalHeight }]),
  }
  return { ...input, height: Math.max(height, arrangeWindow(input).heightMin) }
}

function brokenRules(input: WindowInput): readonly string[] {
  const { width, height, typeScale, shows } = input
  const { places, heightMin } = arrangeWindow(input)
  const { stage, terminal } = places
  const rects = Object.values(places) as Rect[]
  const picture = stage.height - input.stageBarsHeight
  const isExempt = width < 1280 || input.isBrowserEnlarged || input.terminalUse === 'fullScreen'
  const terminalWidth = typeScale > 1 ? 422 * typeScale : input.hasCloseUp ? 640 : 667
  const rules = {
    'every shown panel has room':
      rects.filter((rect) => rect.width >= 240 && rect.height >= 50).length ===
      1 + Object.values(shows).filter(Boolean).length,
    'nothing overlaps': rects.every((a) => rects.every((b) => a === b || !overlaps(a, b))),
    'the desk is filled':
      rects.reduce((sum, one) => sum + one.width * one.height, 0) === width * height,
    'the picture keeps its size':
      isExempt || (stage.width >= 640 && picture >= 305 && stage.width * picture >= 240_000),
    'the terminal keeps its columns': !terminal || terminal.width >= terminalWidth,
    'a close-up in a low window has the whole height':
      isExempt || !input.hasCloseUp || input.windowHeight >= 860 || stage.height === height,
    'the least height is stable': arrangeWindow({ ...input, height: 2000 }).heightMin === heightMin,
  }
  return Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : rule))
}

it('keeps its rules for any window, mode, panels and stored sizes', () => {
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const input = randomInput(seed)
    expect(brokenRules(input), `seed ${seed}: ${JSON.stringify(input)}`).toEqual([])
  }
})

it.each([1280, 1366, 1536])(
  'holds the stage still for a file and the browser at %i px',
  (width) => {
    for (const text of ['workshop', 'lesson', 'typing', undefined] as const) {
      for (const terminal of [true, false]) {
        const before = { ...laptop, width, text, shows: { ...laptop.shows, terminal } }
        const after = arrangeWindow({ ...before, file: 'manifest', shows: { ...all, terminal } })
        expect(after.places.stage).toEqual(arrangeWindow(before).places.stage)
      }
    }
  },
)

it("puts the browser into the side column if it doesn't fit beside the terminal", () => {
  expect(arrangeWindow({ ...laptop, shows: all }).places.browser?.x).toBeGreaterThan(1000)
  expect(arrangeWindow({ ...laptop, shows: all, width: 1280 }).places.browser?.x).toBe(0)
})

it('gives a step about a file two columns above the terminal, from 1366 px on', () => {
  const writing: WindowInput = { ...laptop, text: 'writing', file: 'manifest' }
  expect(arrangeWindow(writing)).toMatchObject({
    textWidth: 346,
    places: { stage: { width: 640, height: 532 }, terminal: { x: 0, width: 726 } },
  })
  expect(arrangeWindow({ ...writing, width: 1365 }).textWidth).toBeUndefined()
})

it('lets a dragged width take from the stage only with the panels that it was dragged for', () => {
  const alone: WindowInput = { ...laptop, open: [], shows: { ...laptop.shows, terminal: false } }
  const own = { panelWidths: { workshop: 900 }, draggedFor: arrangeWindow(alone).column!.key }
  expect(arrangeWindow({ ...alone, own }).column?.width).toBe(900)
  expect(brokenRules({ ...laptop, own })).toEqual([])
})

it.each<[string, Partial<WindowInput>, ReturnType<typeof chooseArrangement>]>([
  ['a low window', {}, 'tallStage'],
  ['a tall window', { windowHeight: 950, hasCloseUp: true }, 'wideRow'],
  ['no room for 80 columns beside the stage', { width: 1280 }, 'wideRow'],
  ['a close-up there', { width: 1280, hasCloseUp: true }, 'tallStage'],
  ['instructions', { text: 'lesson' }, 'tallColumn'],
  ['instructions and a close-up', { text: 'lesson', hasCloseUp: true }, 'tallStage'],
  ['presenter mode', { width: 1280, typeScale: 1.5 }, 'tallStage'],
])("chooses the terminal's place for %s", (_, changes, arrangement) => {
  expect(chooseArrangement({ ...typist, ...changes })).toBe(arrangement)
})

it('keeps the editor above the terminal of a low window, and moves nothing for a close-up', () => {
  const { places } = arrangeWindow(typist)
  expect(places).toMatchObject({
    stage: { width: 698, height: 532 },
    tabs: { width: 668, height: 326 },
  })
  expect(arrangeWindow({ ...typist, hasCloseUp: true }).places).toEqual(places)
  expect(arrangeWindow({ ...typist, shows: all }).places.browser).toMatchObject({
    y: 0,
    height: 326,
  })
})

it.each([
  [laptop, 191],
  [typist, 272],
])('lets a dragged height yield in another window (%#)', (layout, yielded) => {
  const own = { terminalHeight: 400, heightDraggedFor: arrangeWindow(layout).row!.key }
  expect(arrangeWindow({ ...layout, own }).row?.height).toBe(400)
  expect(arrangeWindow({ ...layout, own, windowHeight: 658 }).row?.height).toBe(yielded)
})

it("shows two of a workshop's text, its terminal and the stage on a phone", () => {
  const phone = { ...laptop, width: 390, height: 700 }
  expect(arrangeWindow(phone).isStageCovered).toBe(true)
  const { places } = arrangeWindow({ ...phone, shows: { ...phone.shows, terminal: false } })
  expect(places.tabs?.y).toBe(places.stage.height)
})
