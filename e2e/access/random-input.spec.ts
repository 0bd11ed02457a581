// A monkey test: clicks, presses keys and scrolls at random, and expects no errors.
import { expect, type Page, test } from '@playwright/test'
import { type Random, randomStream } from '#engine/sim/random'
import { Playground, web } from '../support/page'
import { translatePage } from '../support/translator'

/** The random seed of the monkey test. The variable `KUBARIUM_SEED` sets another. */
const seed = Number(process.env.KUBARIUM_SEED ?? 1)
const STEPS = 160
/** The keys to press: the page's shortcuts, and some keys that are not bound. */
const KEYS = [
  'Space',
  '1',
  '2',
  '3',
  '[',
  ']',
  ',',
  'w',
  'j',
  '.',
  '+',
  '-',
  '0',
  'f',
  'a',
  'x',
  '/',
  'm',
  'e',
  't',
  'p',
  'n',
  'r',
  '?',
  'Enter',
  'Escape',
  'Tab',
  'Shift+Tab',
  'Home',
  'End',
  'ArrowLeft',
  'ArrowRight',
  'ArrowUp',
  'ArrowDown',
  'Delete',
  'ControlOrMeta+K',
  'ControlOrMeta+Z',
  'ControlOrMeta+Enter',
]

test.use({ contextOptions: { reducedMotion: 'no-preference' } })

test(`random input causes no errors on the page (seed ${seed})`, async ({ page }) => {
  const errors: string[] = []
  page.on('pageerror', ({ stack, message }) => errors.push(stack ?? message))
  page.on('console', (line) => line.type() === 'error' && errors.push(line.text()))
  const playground = new Playground(page)
  await playground.open()
  await playground.speed('1×')
  await playground.apply(web(12, 'nginx:1.27'))
  const random = randomStream(seed, 'hands')
  const actionLog: string[] = []
  for (let step = 0; step < STEPS; step += 1) {
    // The browser translates the page for the second half.
    if (step === STEPS / 2) await translatePage(page)
    actionLog.push(await act(page, random))
    expect(errors, `after ${actionLog.slice(-8).join(', ')}`).toEqual([])
  }
  await expect(page.getByTestId('page')).toBeVisible()
  await expect(page.getByTestId('engine-failure')).toHaveCount(0)
})

/** Performs a random click, key press or scroll. Returns a description of it. */
async function act(page: Page, random: Random): Promise<string> {
  const roll = random.below(10)
  if (roll < 6) return click(page, random)
  if (roll < 9) {
    const key = KEYS[random.below(KEYS.length)]!
    await page.keyboard.press(key)
    return key
  }
  await page.mouse.move(random.between(360, 1160), random.between(100, 600))
  await page.mouse.wheel(0, random.between(-450, 450))
  return 'wheel'
}

/**
 * Selects the clickable elements, except the button that clears saved data and reloads the page.
 */
const CLICKABLE = 'button:not([data-testid="forget"]), [role^="menuitem"], [data-subject], summary'

/** Clicks a random clickable element in the open dialog or menu, or else anywhere on the page. */
async function click(page: Page, random: Random): Promise<string> {
  const found = await page.evaluate(
    ([selector, chosen]) => {
      const top = document.querySelector('dialog[open], [role="menu"]') ?? document.body
      const candidates = [...top.querySelectorAll(selector)]
        .map((element) => ({ thing: element, box: element.getBoundingClientRect() }))
        .filter(({ box }) => box.width > 2 && box.top >= 0 && box.bottom <= innerHeight)
      const picked = candidates[chosen % candidates.length]
      if (!picked) return undefined
      const { thing: element, box } = picked
      const name = element.getAttribute('aria-label') ?? element.textContent ?? ''
      return { name, x: box.x + box.width / 2, y: box.y + box.height / 2 }
    },
    [CLICKABLE, random.below(10_000)] as const,
  )
  if (!found) return 'nothing'
  await page.mouse.click(found.x, found.y, { button: random.chance(120) ? 'right' : 'left' })
  return `click on ${found.name.trim()}`
}
