// The editor and the terminal's commands work on the same files (SW11).
import { expect, it } from 'vitest'
import { renderPage, type TestPage } from '../../testing/page/page'
import { closedTabs } from '../editor/tabs/closed-tabs'
import { findTab, tabsStore } from '../editor/tabs/tabs'

const tea = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: tea}\ndata: {leaf: black}\n'

async function openPage(): Promise<TestPage> {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.write(tea)
  await page.click('terminal-toggle')
  await page.until(() => expect(page.text('terminal-screen')).toMatch(/~ \$/))
  return page
}

async function start(page: TestPage, line: string): Promise<void> {
  page.within('terminal-screen').select('textarea').focus()
  await page.user.paste(`${line}\n`)
  await page.wait(1000)
}

const textOf = (page: TestPage, name: string) => findTab(page.owner, name)?.text
const closedTexts = (page: TestPage) => closedTabs(page.owner).map(({ tab }) => tab.text)

it('SW11 keeps what is typed while a command changes the file', async () => {
  const page = await openPage()
  await start(page, 'sleep 12; echo "# note" >> tea.yaml')
  await page.write(`# mine\n${tea}`)
  await page.until(() => expect(textOf(page, 'tea.yaml')).toBe(`# mine\n${tea}# note\n`))

  await start(page, 'sleep 12; sed -i s/black/white/ tea.yaml')
  const typed = `# mine\n${tea.replace('black', 'green')}# note\n`
  await page.write(typed)
  await page.until(() => expect(textOf(page, 'tea.yaml')).toContain('white'))
  expect(closedTexts(page)).toEqual([typed])
  expect(page.text('narrator')).toContain('A command changed the lines that you edited')
})

it("SW11 doesn't overwrite a silent command's change with Apply or the next command", async () => {
  const page = await openPage()
  await start(page, '(sleep 20; echo "# one" >> tea.yaml; sleep 40; echo "# two" >> tea.yaml) &')
  await page.advance('30s')
  await page.apply(`# mine\n${tea}`)
  expect(textOf(page, 'tea.yaml')).toBe(`# mine\n${tea}# one\n`)
  await start(page, 'true')
  await page.advance('1m')
  await page.write(`# mine too\n${tea}# one\n`)
  await start(page, 'grep -c "#" tea.yaml | sed s/^/count=/')
  await page.until(() => expect(page.text('terminal-screen')).toContain('count=3'))
})

it('SW11 follows mv and rm, also after a reload', async () => {
  const page = await openPage()
  const names = () =>
    tabsStore(page.owner)
      .getState()
      .tabs.map(({ name }) => name)
  await start(page, 'mv tea.yaml mint.yaml')
  await page.until(() => expect(names()).toEqual(['mint.yaml']))
  await start(page, 'cp mint.yaml milk.yaml; mkdir k8s')
  await page.until(() => expect(names()).toEqual(['mint.yaml', 'milk.yaml']))
  await start(page, 'mv mint.yaml k8s/')
  await page.until(() => expect(names()).toEqual(['k8s/mint.yaml', 'milk.yaml']))
  await start(page, 'rm milk.yaml')
  await page.until(() => expect(names()).toEqual(['k8s/mint.yaml']))
  await page.reload()
  expect(names()).toEqual(['k8s/mint.yaml'])
  expect(closedTabs(page.owner)).toMatchObject([{ tab: { name: 'milk.yaml', text: tea } }])
})

it('SW11 keeps the text of an edited tab that mv or cp overwrites', async () => {
  const page = await openPage()
  await start(page, 'cp tea.yaml milk.yaml; cp tea.yaml mint.yaml')
  await page.until(() => expect(textOf(page, 'mint.yaml')).toBe(tea))
  for (const name of ['milk.yaml', 'mint.yaml'])
    tabsStore(page.owner)
      .getState()
      .edit(findTab(page.owner, name)!.id, { text: `# ${name}` })
  await start(page, 'mv tea.yaml milk.yaml')
  await page.until(() => expect(textOf(page, 'tea.yaml')).toBeUndefined())
  expect([textOf(page, 'milk.yaml'), ...closedTexts(page)]).toEqual([tea, '# milk.yaml'])
  await start(page, 'cp milk.yaml mint.yaml')
  await page.until(() => expect(closedTexts(page)).toEqual(['# mint.yaml', '# milk.yaml']))
})

it("SW11 doesn't copy a file from before a reload over its newer tab", async () => {
  const page = await openPage()
  await start(page, 'true')
  await page.write(`# newer\n${tea}`)
  await page.wait(3000)
  await page.reload()
  if (!page.has('terminal-screen')) await page.click('terminal-toggle')
  await page.until(() => expect(page.text('terminal-screen')).toMatch(/~ \$/))
  await page.wait(1000)
  expect(textOf(page, 'tea.yaml')).toBe(`# newer\n${tea}`)
})
