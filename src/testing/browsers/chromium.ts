import { chromium } from '@playwright/test'
import { type BrowserDriver, viewport } from './driver'

/** Drives Chromium through Playwright. */
export async function openChromium(executablePath: string): Promise<BrowserDriver> {
  const args = ['--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']
  const browser = await chromium.launch({ executablePath, args })
  const page = await browser.newPage({ viewport })
  return {
    goto: async (url) => void (await page.goto(url)),
    reload: async () => void (await page.reload()),
    evaluate: (expression) => page.evaluate(expression),
    click: (x, y) => page.mouse.click(x, y),
    async press(chords) {
      for (const chord of chords) await page.keyboard.press(chord.join('+'))
    },
    screenshot: () => page.screenshot(),
    close: () => browser.close(),
  }
}
