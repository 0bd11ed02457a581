// One short journey, in each of the three browser engines: `npm test -- engines`. The clock runs, so
// it waits only for states that last.
import fs from 'node:fs'
import { expect, test } from '@playwright/test'
import { browsers, findExecutable, howToInstall } from '../../src/testing/browsers/browsers'
import { web } from '../../src/testing/page/manifests'
import { BrowserTab } from './tab'
import { browseUntrustedPages, readUntrustedWorkshop } from './untrusted-pages'

const id = (testId: string, attributes = '') => `[data-testid="${testId}"]${attributes}`
const worker = (attributes: string) => id('machine', `[data-name="worker-2"]${attributes}`)
const pastedApp = id('deployment', '[data-name="pasted"][data-ready="2"]')

async function walkThrough(tab: BrowserTab, site: string, browser: string): Promise<void> {
  /** A step that the tiers' journeys already play in Chromium. */
  const stepOutsideChromium = async (title: string, body: () => Promise<void>) => {
    if (browser !== 'chromium') await test.step(title, body)
  }

  await test.step('open on a running app', async () => {
    await tab.driver.goto(site)
    await tab.expect(id('welcome-step', '[data-step="worker"]'))
    await tab.expect([id('visitors'), 'All succeed'])
  })

  await stepOutsideChromium('power off a worker, and see the app heal', async () => {
    await tab.click(`${worker('')} ${id('power')}`)
    await tab.expect(worker('[data-ready="Unknown"]'))
    await tab.expect(id('welcome-step', '[data-step="masters"]'))
  })

  await test.step('paste a manifest and apply it', async () => {
    const editor = id('editor', '[data-state="ready"][data-mode="full"]')
    await tab.paste(editor, web(2, 'nginx:1.27').replaceAll('web', 'pasted'))
    await tab.expect([editor, 'pasted'])
    await tab.click(id('apply'))
    await tab.expect(pastedApp)
  })

  await stepOutsideChromium('open the picture of a line', async () => {
    await tab.click(id('line-sign', '[aria-label*="replicas"]'))
    await tab.expect([`${id('close-up')} [data-lit]`, 'replicas: 2'])
    await tab.click(`${id('close-up')} [aria-label^="Close"]`)
  })

  await stepOutsideChromium(
    'add an Ingress to the Service at the cursor, and undo that',
    async () => {
      await tab.click(id('add'))
      await tab.click('[data-add="ingress"]')
      await tab.expect(['.added-note', 'Lets visitors in'])
      await tab.click(id('undo'))
      await tab.expect('.added-note', 0)
    },
  )

  await test.step('type in the terminal', async () => {
    await tab.click(id('terminal-toggle'))
    await tab.expect([id('terminal-screen'), '$'])
    await tab.click(id('terminal-screen'))
    await tab.typeLine('kubectl get deploy pasted -o name')
    await tab.expect([id('terminal-screen'), 'deployment.apps/pasted'])
  })

  await test.step('browse pages that try to run scripts and reach the network', async () => {
    await browseUntrustedPages(tab)
    await tab.click(id('terminal-toggle'))
  })

  await stepOutsideChromium('reload', async () => {
    await tab.driver.reload()
    await tab.expect(pastedApp)
    await tab.expect(worker('[data-power="off"]'))
  })

  await stepOutsideChromium('copy a link, and open it after another change', async () => {
    await tab.click(id('share-menu'))
    await tab.click('[data-entry="share"]')
    await tab.click([`${id('share')} button`, 'Copy link'])
    await tab.expect(id('share'), 0)
    const link = await tab.readClipboard()
    await tab.click(`${worker('')} ${id('power')}`)
    await tab.expect(worker('[data-power="on"]'))
    await tab.driver.goto(link)
    await tab.click([`${id('shared')} button`, 'Open'])
    await tab.expect(worker('[data-power="off"]'))
    await tab.expect(pastedApp)
  })

  await stepOutsideChromium('do a step of a lesson', async () => {
    await tab.click(id('learn'))
    await tab.click(id('learn-lesson', '[data-id="cluster"]'))
    await tab.click(id('lesson-run'))
    await tab.expect(id('lesson', '[data-phase="done"]'))
  })

  await test.step('drop a workshop that tries the same as those pages', () =>
    readUntrustedWorkshop(tab))

  await stepOutsideChromium('play a story', async () => {
    await tab.driver.goto(`${site}/player.html#lesson=story-worker`)
    for (const step of [1, 2]) {
      await tab.expect(id('embedded', `[data-step="${step}"][data-phase="done"]`))
      await tab.click([`${id('embedded')} button`, 'Next'])
    }
    await tab.expect(id('machine', '[data-power="off"]'))
  })
}

for (const kind of browsers) {
  test(`a learner's first visit in ${kind.name}`, async ({ baseURL }) => {
    const executable = findExecutable(kind)
    expect(executable, howToInstall(kind)).toBeDefined()
    const driver = await kind.open(executable!)
    try {
      await walkThrough(new BrowserTab(driver), baseURL!, kind.name)
    } catch (error) {
      fs.writeFileSync(test.info().outputPath('failure.png'), await driver.screenshot())
      throw error
    } finally {
      await driver.close()
    }
  })
}
