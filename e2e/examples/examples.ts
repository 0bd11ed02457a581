// `npm run examples` plays every example with the clicker, and writes contact sheets to
// `test-results/examples`. `npm run examples -- -g liveness` plays one.
import fs from 'node:fs'
import path from 'node:path'
import { root } from '../../src/tools/project-files.ts'
import { exampleFiles, playExample, test } from './example-slides'

const sheets = path.join(root, 'test-results/examples')
const style =
  'display: grid; grid-template-columns: repeat(3, 1fr); gap: 8px; font: 14px sans-serif'

for (const example of exampleFiles) {
  test(`${example.topic}: ${example.id}`, async ({ screens }) => {
    const figures: string[] = []
    await playExample(screens, example, async (page, label) => {
      const name = `${example.id}/${figures.length + 1}.jpg`
      await page.screenshot({ path: path.join(sheets, name) })
      figures.push(`<figure style="margin: 0">${label}<img width="100%" src="${name}"></figure>`)
    })
    const sheet = `<!doctype html><body style="${style}">${figures.join('\n')}</body>\n`
    fs.writeFileSync(path.join(sheets, `${example.id}.html`), sheet)
  })
}
