import { expect, it } from 'vitest'
import { web } from '../../../testing/page/manifests'
import { renderPage } from '../../../testing/page/page'

it('scrolls to the row that the latest action changed', async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  const manifestOf = (name: string, replicas: number) =>
    web(replicas, 'nginx:1.27').split('---')[0]!.replaceAll('web', name)
  const shown = () => page.all('deployment').map(({ dataset }) => dataset.name)
  const parts = Array.from({ length: 28 }, (_, index) => manifestOf(`part-${index + 10}`, 0))
  await page.apply(parts.join('\n---\n'))
  await page.advance('20s')
  expect(shown()).not.toContain('part-37')
  await page.apply(manifestOf('part-37', 1))
  await page.advance('5s')
  expect(shown()).toContain('part-37')
})
