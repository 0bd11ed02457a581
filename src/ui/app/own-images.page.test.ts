import { beforeEach, expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'

let page: TestPage

const field = (label: string) =>
  page.within('action-dialog').role('textbox', new RegExp(`^${label}`)) as HTMLInputElement

async function submit(input: HTMLElement, text: string): Promise<void> {
  await page.fill(input, text)
  await page.press('{Enter}')
}

beforeEach(async () => {
  page = await renderPage({ spec: { masters: 1, workers: 1 } })
})

it("a user's own image fails to pull until it is described, and then serves requests", async () => {
  await page.apply(web(1, 'my-app:1.0'))
  await page.act(
    await page.until(() => page.get('pod', { word: 'ImagePullBackOff' })),
    'Show details',
  )
  await page.click(page.within('inspector').role('button', 'Describe image…'))
  expect(field('Image').value).toBe('my-app:1.0')
  expect(field('Ports').value).toBe('80')
  await submit(field('Response'), 'Hello from $HOSTNAME')
  expect(page.text('notice')).toContain('Described my-app:1.0')

  await page.advance('1m')
  expect(page.readyPods('web-')).toHaveLength(1)
  expect(page.text('program-source')).toContain('Described')
  await page.act(page.get('service', { name: 'web' }), 'Send request')
  expect(page.text('notice')).toContain('200 from web…')
})

it('a Dockerfile in a tab becomes an image that pods run', async () => {
  await page.write('<h1>Mine</h1>')
  await page.press('{F2}', page.get('tab'))
  await submit(page.get('tab-name'), 'index.html')
  await page.click('new-tab')
  await page.write('FROM nginx:1.27\nCOPY page.html /usr/share/nginx/html/index.html\n')
  await page.click('build-image')
  await submit(field('Image'), 'my-site:1.0')
  expect(page.text('messages')).toContain("COPY can't find page.html")
  expect(page.text('messages')).toContain('line 2')

  await page.write('FROM nginx:1.27\nLABEL a=b\nCOPY index.html /usr/share/nginx/html/\n')
  await page.press('{Control>}{Enter}{/Control}')
  await submit(field('Image'), 'my-site:1.0')
  expect(page.text('messages')).toContain('Built my-site:1.0')
  await page.click('new-tab')
  await page.apply(web(1, 'my-site:1.0'))
  await page.untilReady('web-', 1)
})

it('a failure that rests on a guessed port says so, and offers to describe the image', async () => {
  await page.write('FROM node:22\nCMD ["node", "-e", "app.listen(3000)"]\n')
  await page.click('build-image')
  await submit(field('Image'), 'my-app:1.0')
  await page.click('new-tab')
  await page.apply(web(1, 'my-app:1.0'))
  await page.advance('1m')
  expect(page.text('narrator')).toContain('It listens on 3000. That is a guess')
  await page.click(page.within('narrator').role('button', 'Describe image…'))
  await page.until(() => field('Image'))
  await submit(field('Ports'), '80')
  expect(page.text('notice')).toContain('Described my-app:1.0')
})
