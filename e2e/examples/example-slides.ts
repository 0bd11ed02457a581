// Plays an example with the clicker alone, in presenter mode and in the player, and checks each slide.
import fs from 'node:fs'
import path from 'node:path'
import { test as base, expect, type Page } from '@playwright/test'
import type { StageDirection } from '#engine/lab/lessons/stage-direction'
import type { Step } from '#teaching/lessons/format/lesson'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { directionOf } from '#teaching/lessons/play/direction'
import { root } from '../../src/tools/project-files.ts'
import { withLinePictures } from '../../src/ui/commands/manifest/shown-lines'
import { installEngineTap } from '../support/engine-tap'
import { hiddenSubjects, subjectsOf } from './example-subjects'

export interface ExampleSource {
  readonly id: string
  readonly topic: string
  readonly file: string
}

const topics = path.join(root, 'src/teaching/lessons/examples/topics')

/** All examples that have steps, topic by topic. */
export const exampleFiles: readonly ExampleSource[] = fs
  .readdirSync(topics, { recursive: true, encoding: 'utf8' })
  .sort()
  .flatMap((name) => {
    const [, id] = /\d+-(.*)\.md$/.exec(name) ?? []
    return id ? { id, topic: path.dirname(name), file: path.join(topics, name) } : []
  })

export interface Screens {
  readonly projector: Page
  /** It has the size of the frame in the code that embeds the player. */
  readonly player: Page
}

/** All examples share two tabs, because loading the page costs more than most examples do. */
export const test = base.extend<object, { screens: Screens }>({
  screens: [
    async ({ browser }, use, { project }) => {
      const { baseURL, serviceWorkers } = project.use
      const context = await browser.newContext({ baseURL, serviceWorkers, reducedMotion: 'reduce' })
      await installEngineTap(context, 0)
      const [projector, player] = [await context.newPage(), await context.newPage()]
      await player.setViewportSize({ width: 800, height: 450 })
      await use({ projector, player })
      await context.close()
    },
    { scope: 'worker' },
  ],
})

/** A slide's parts load lazily, so it has this long to become right. A faulty one doesn't end the play. */
const expectOfSlide = expect.configure({ soft: true, timeout: 20_000 })

/** Runs in the page. */
function cutTexts(): readonly string[] {
  const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)]
  const panel = '[data-testid="example-panel"]'
  const isCut = (box: HTMLElement) =>
    box.scrollHeight > box.clientHeight + 2 || box.scrollWidth > box.clientWidth + 2
  const isInView = (part: HTMLElement) => {
    const { top, bottom, left, right } = part.getBoundingClientRect()
    for (let box = part.parentElement; box; box = box.parentElement) {
      if (getComputedStyle(box).overflow === 'visible') continue
      const room = box.getBoundingClientRect()
      const excess = [room.top - top, bottom - room.bottom, room.left - left, right - room.right]
      if (Math.max(...excess) > 2) return false
    }
    return true
  }
  const marked = all(`:is(${panel}, [data-testid="close-up"]) [data-lit]`)
  return [
    ...all(`${panel}, ${panel} [role="log"]`)
      .filter(isCut)
      .map((box) => `The text of “${box.ariaLabel}” is cut`),
    ...marked
      .filter((part) => !isInView(part))
      .map((part) => `“${part.textContent}” is out of view`),
  ]
}

/** Waits for the direction's close-ups, which take their room from the stage. */
async function waitForCloseUps(page: Page, direction: StageDirection): Promise<void> {
  const { open, beside } = 'open' in direction ? direction : withLinePictures(direction)
  const bodies = page.locator('.close-up-body:not(:empty)')
  await expectOfSlide(bodies).toHaveCount([open, beside].filter(Boolean).length)
}

/** Called for each slide, once it has been checked. */
type OnSlide = (page: Page, label: string) => Promise<void>

/** Goes through the introduction, and the task and the answer of each step. */
async function clickThrough(page: Page, place: string, steps: readonly Step[], onSlide?: OnSlide) {
  const panel = page.getByTestId('example-panel')
  const press = () => page.keyboard.press('PageDown')
  /** Returns the targets that exist on the slide. */
  const check = async (slide: string, direction: StageDirection = { focus: [] }) => {
    const label = `${place}, ${slide}`
    const found = await Promise.all(direction.focus.map((target) => subjectsOf(page, target)))
    const existing = direction.focus.filter((_, index) => found[index]![0])
    // An example opens no close-up while its cluster is empty.
    if (existing.some(({ type }) => type === 'objects')) await waitForCloseUps(page, direction)
    const faults = async () => [
      ...(await page.evaluate(cutTexts)),
      ...(await page.evaluate(hiddenSubjects, found.flat())),
    ]
    await expectOfSlide.poll(faults, label).toEqual([])
    await onSlide?.(page, label)
    return existing
  }
  await expect(panel).toHaveAttribute('data-slide', 'intro')
  await check('introduction', steps[0]?.show)
  for (const [index, step] of steps.entries()) {
    const [task, answer] = [false, true].map((showsWhy) =>
      directionOf(step, { showsWhy, isDiagnosing: false }),
    )
    await press()
    await expect(panel).toHaveAttribute('data-step', String(index + 1))
    await expect(panel).toHaveAttribute('data-slide', 'task')
    const before = await check(`step ${index + 1}`, task)
    // The second press runs the step at full speed.
    await press()
    await press()
    await expect(panel).toHaveAttribute('data-slide', 'answer')
    const after = await check(`answer ${index + 1}`, answer)
    const named = [...(task?.focus ?? []), ...(answer?.focus ?? [])]
    const unseen = named.filter((target) => ![...before, ...after].includes(target))
    expectOfSlide(named, `Step ${index + 1} names its subject`).not.toEqual([])
    expectOfSlide(unseen, `${place}: what step ${index + 1} names is on a slide`).toEqual([])
  }
}

export async function playExample(
  screens: Screens,
  { id, file }: ExampleSource,
  onSlide?: OnSlide,
) {
  const { projector, player } = screens
  const parsed = parseLesson(fs.readFileSync(file, 'utf8'))
  if (!parsed.ok) throw new Error(parsed.problems[0]?.message)
  const { steps } = parsed.lesson
  const panelOf = (page: Page) => page.locator(`[data-example="example:${id}"]`)

  await projector.goto(`/#example=${id}`)
  await expect(panelOf(projector)).toBeVisible()
  if ((await projector.locator('html').getAttribute('data-presenter')) !== 'true')
    await projector.getByTestId('presenter-toggle').click()
  await clickThrough(projector, 'Presenter', steps, onSlide)
  await projector.keyboard.press('PageDown')
  await expect(panelOf(projector)).toHaveCount(0)

  await player.goto(`/player.html#example=${id}`)
  await expect(panelOf(player)).toBeVisible()
  await clickThrough(player, 'Player', steps, onSlide)
}
