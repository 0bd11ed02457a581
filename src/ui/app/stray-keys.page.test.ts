// Text that misses the editor, confirmations by keyboard, and the setting for single-key shortcuts.
import { expect, it } from 'vitest'
import { engines } from '../../testing/page/lifecycle'
import { renderPage, type TestPage } from '../../testing/page/page'
import { typedText } from '../../testing/page/typed-text'

const spec = { masters: 1, workers: 2 }
/** These begin with `kind`, a comment, spaces, a blank line and `apiVersion`. */
const SEEDS = [1, 3, 4, 5, 7]

const inputsOf = async (page: TestPage) => (await page.session.engine.lab.run(0)).inputs
const isPresenting = () => document.documentElement.dataset.presenter === 'true'

it('adds no input when random text follows a click on a power button', async () => {
  const page = await renderPage({ spec })
  for (const seed of SEEDS) {
    // The text's first letter may have changed the view.
    if (isPresenting()) await page.click('leave-presenter')
    await page.click(page.role('button', /^Machines/))
    await page.click(page.within(page.machine('worker-1')).role('button', /^Power o/))
    const before = await inputsOf(page)
    for (const { key, gapMs } of typedText(seed)) {
      await page.user.keyboard(key === 'Enter' ? '{Enter}' : key.replace('[', '[['))
      await page.wait(gapMs)
    }
    expect(await inputsOf(page), `seed ${seed}`).toEqual(before)
    expect(page.roles('dialog').concat(page.roles('alertdialog')), `seed ${seed}`).toEqual([])
  }
  expect(engines).toHaveLength(1)
})

it('points to the editor, and replaces the cluster only after Tab', async () => {
  const page = await renderPage({ spec })
  await page.press('kind')
  expect(page.text('notice')).toContain('click in the editor')
  for (const [shortcut, role] of [
    ['n', 'dialog'],
    ['r', 'alertdialog'],
  ] as const) {
    for (const key of [' ', '{Enter}']) {
      await page.press(`{Escape}${shortcut}`)
      expect(page.roles(role)).toHaveLength(1)
      await page.wait(2000)
      await page.press(key)
    }
  }
  expect(engines).toHaveLength(1)
  await page.press('r')
  await page.press('{Tab}{Enter}')
  expect(engines).toHaveLength(2)
})

it('turns single-key shortcuts off in the menu, and on in the help after a reload', async () => {
  const page = await renderPage({ spec })
  await page.choose('page-menu-toggle', 'single-keys')
  await page.reload()
  await page.press('p')
  await page.wait(2000)
  await page.press('2')
  expect([isPresenting(), page.get('clock').dataset.speed]).toEqual([false, '0'])
  await page.press('{Control>}k{/Control}')
  expect(page.text('palette')).toContain('Turn single-key shortcuts on')
  await page.press('{Escape}')
  await page.choose('page-menu-toggle', 'keys')
  await page.click(page.role('switch', 'Single-key shortcuts'))
  await page.press('{Escape}')
  await page.press('p')
  expect(isPresenting()).toBe(true)
})
