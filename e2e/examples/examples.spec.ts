// Examples in a lecture: found by a question, played with the clicker, and left again.
import { expect } from '@playwright/test'
import { sampleOf } from '../../src/tools/test-run/landing'
import { axeViolations } from '../support/axe'
import { minimal, Playground } from '../support/page'
import { exampleFiles, playExample, test } from './example-slides'

const teaDefinition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: teas.a.io}
spec: {group: a.io, scope: Namespaced, names: {plural: teas, kind: Tea}, versions: [{name: v1, served: true, storage: true,
  schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {cups: {type: integer}}}}}}}]}
`

// Every tenth, which spreads them over the topics. `npm run examples` plays them all.
const everyTenth = exampleFiles.filter((_, index) => index % 10 === 0)

for (const example of sampleOf(everyTenth, 3)) {
  test(`the example ${example.id} shows its subject, and nothing is cut`, ({ screens }) =>
    playExample(screens, example))
}

test('a teacher asks, clicks three times, and gets the lecture back', async ({ page }) => {
  const playground = new Playground(page)
  const [palette, panel] = [page.getByTestId('palette'), page.getByTestId('example-panel')]
  const downloads: string[] = []
  page.on('request', (request) => downloads.push(request.url()))
  await playground.open('/', minimal)
  await playground.deploy(2)
  await page.getByRole('button', { name: 'Terminal' }).click()
  const terminal = page.locator('.xterm-rows').first()
  await expect(terminal).toContainText('$')
  await page.keyboard.type('cd /tmp\n')
  await expect(terminal).toContainText('/tmp $')
  await page.getByTestId('presenter-toggle').click()
  const [time, pods] = [await playground.time(), await playground.podNames()]
  expect(downloads.join()).not.toMatch(/search-index|search\.json|lesson-liveness/)

  await test.step('any text stays text, and an unknown subject gets no example', async () => {
    await page.getByRole('button', { name: 'Ask a question' }).click()
    for (const query of ['pod '.repeat(25_000), '<img src=x>', '([{*\\?', 'install Istio']) {
      await palette.getByRole('combobox').fill(query)
      await expect(palette.getByRole('listbox')).toHaveAttribute('aria-busy', 'false')
    }
    await expect(palette.getByRole('status')).toContainText('Nothing on exactly that.')
    await expect(palette.locator('img, [data-answer="example"]:not([data-doubtful])')).toHaveCount(
      0,
    )
  })

  await test.step('three presses show the answer', async () => {
    await palette
      .getByRole('combobox')
      .fill("what's the difference between liveness and readiness?")
    await expect(palette.getByRole('option').first()).toContainText('Liveness or readiness')
    expect(await axeViolations(page, '[data-testid="palette"]')).toEqual([])
    await page.keyboard.press('Enter')
    await expect(panel).toBeVisible()
    for (let presses = 0; presses < 3; presses++) await page.keyboard.press('PageDown')
    await expect(page.getByTestId('example-outcome')).toContainText('Only that of live')
    await expect(page.getByTestId('close-up').first()).toContainText('1 restart')
    expect(await axeViolations(page, '[data-testid="example-panel"]')).toEqual([])
  })

  await test.step('one more press brings back the app, the clock and the shell', async () => {
    await page.keyboard.press('PageDown')
    await expect(panel).toHaveCount(0)
    await expect.poll(() => playground.podNames()).toEqual(pods)
    await page.keyboard.press('ControlOrMeta+k')
    await palette.getByRole('combobox').press('Escape')
    await terminal.click({ force: true })
    await page.keyboard.type('echo "in $PWD"\n')
    await expect(terminal).toContainText('in /tmp')
    // A paused clock runs for the milliseconds that the terminal's connection and its command take.
    expect((await playground.time()) / 1e6).toBeCloseTo(time / 1e6, 0)
  })
})

test("an edit in an example is kept, and leaves the user's own editor whole @nightly", async ({
  page,
}) => {
  const playground = new Playground(page)
  const text = page.getByTestId('editor').locator('.view-lines')
  const editInExample = async () => {
    await page.evaluate(() => location.assign('#example=scale'))
    await page.getByTestId('example-edit').click()
    await playground.write('# in the example\n')
    await page.getByTestId('leave-example').click()
  }
  await playground.open('/', minimal)
  await editInExample()
  await page.getByRole('button', { name: 'Show closed tabs' }).click()
  await expect(page.getByTestId('closed-tab')).toContainText('app.yaml')
  expect(await axeViolations(page, '[role="dialog"]')).toEqual([])
  await page.getByRole('button', { name: 'Reopen app.yaml' }).click()
  await expect(text).toContainText('# in the example')

  await test.step("Monaco checks a resource against the user's own definition", async () => {
    await playground.write(
      `${teaDefinition}---\napiVersion: a.io/v1\nkind: Tea\nmetadata: {name: a}\nspec: {cups: two}\n`,
    )
    // Without the definition, both `apiVersion` and `kind` would be marked instead of `two`.
    await expect(page.locator('.squiggly-warning, .squiggly-error')).toHaveCount(1)
  })

  await test.step('its undo history outlasts another example', async () => {
    await editInExample()
    await text.click()
    for (let presses = 0; presses < 2; presses++) await page.keyboard.press('ControlOrMeta+Z')
    await expect(text).toContainText('# in the example')
  })
})

test('an example plays in the player, and leaves an open workshop as it was @nightly', async ({
  page,
}) => {
  const next = page.getByTestId('example-next')
  await page.goto('/player.html#example=heal')
  for (const label of ['Next', 'Delete both pods', 'Show the answer']) {
    await expect(next).toHaveText(label)
    await next.click()
  }
  await expect(next).toHaveText('Play again')

  await new Playground(page).goto('/#workshop=example', minimal)
  const workshop = page.getByTestId('workshop')
  await expect(workshop.getByRole('heading').first()).toBeVisible()
  const text = await workshop.getByRole('heading').first().textContent()
  await page.evaluate(() => location.assign('#example=pod'))
  await expect(next).toBeVisible()
  await page.reload()
  await page.getByTestId('leave-example').click()
  await expect(workshop.getByRole('heading').first()).toHaveText(text ?? '')
})
