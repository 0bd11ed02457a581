import { zipSync } from 'fflate'
import { keys, setMany } from 'idb-keyval'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderPage, type TestPage } from '../../../testing/page/page'
import { openPicked } from '../../editor/files/open-chosen'
import { openLink } from '../../editor/files/open-url'
import { findTab } from '../../editor/tabs/tabs'
import { consentStateOf } from '../../session/downloads/consent-state'
import { lockManager } from '../../session/runs/locks'
import { store } from '../../session/runs/storage'
import { deleteUnlockedRuns } from '../../session/runs/tab-run'
import { startWorkshop } from './start'
import stored from './testdata/stored.json'

const spec = { masters: 1, workers: 0 }
const fence = (text: string, annotation = '') => `\n\`\`\`\n${text}\n\`\`\`${annotation}\n`
const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: theirs}\n'

function pick(page: TestPage, files: Record<string, string>): void {
  void openPicked(
    page.session,
    Object.entries(files).map(([name, text]) => new File([text], name)),
  )
}

const press = async (page: TestPage, name: string | RegExp) =>
  page.click(await page.shows(() => page.within('workshop').role('button', name)))
const prints = (page: TestPage, text: string | RegExp) =>
  page.until(() => expect(page.text('terminal-screen')).toMatch(text), {
    every: '1s',
    within: '20s',
  })

it('runs the example, and continues it after a reload and after an exit', async () => {
  const page = await renderPage({ spec, hash: '#workshop=example' })
  await press(page, 'Next: Deploy a site')
  await page.shows(() => expect(page.text('workshop-warning')).toContain('"minikube dashboard"'))
  expect(consentStateOf(page.session).hasTyped).toBe(false)
  await press(page, /^Run: kubectl apply/)
  await prints(page, 'deployment.apps/web created')
  await page.shows(() => page.within('workshop').role('img', 'Succeeded'))

  await press(page, /--watch/)
  await press(page, /^Edit and run/)
  await press(page, 'Run in new terminal')
  await prints(page, 'deploy $ kubectl delete pod <pod-name>')
  await page.press('other')
  await prints(page, 'kubectl delete pod other')
  const name = page.pods()[0]!.dataset.name!
  await press(page, name)
  await prints(page, `deploy $ kubectl delete pod ${name}`)

  await press(page, 'Next: Change the site')
  await press(page, 'Save as')
  await press(page, 'Open in editor')
  await page.write(configMap)
  await page.click(page.role('tab', /Workshop/))
  await press(page, 'Save as')
  expect(page.text('workshop')).toContain('~/example/change/settings.yaml already exists')

  await page.reload()
  await press(page, /^Run: kubectl apply/)
  await prints(page, 'configmap/theirs created')

  const lockName = `kubarium.run.${page.owner.run.start.id}`
  await page.choose('workshop-menu', 'exit')
  await page.shows(() => expect(page.has('workshop')).toBe(false))
  let closeOtherTab = () => {}
  void lockManager().request(
    lockName,
    {},
    () =>
      new Promise<void>((resolve) => {
        closeOtherTab = resolve
      }),
  )
  await page.wait()
  void page.owner.features.openWorkshop?.({ url: 'example' })
  await page.shows(() => expect(page.text('notice')).toContain('open in another tab'))
  expect(page.has('workshop')).toBe(false)
  closeOtherTab()
  await page.wait()
  void page.owner.features.openWorkshop?.({ url: 'example' })
  await page.shows(() => page.get('workshop', { page: '3' }))
  await page.untilReady('web-', 2)
  await page.shows(() => page.within('workshop').role('img', 'Succeeded'))
})

it("keeps the terminal in the page's directory, and disturbs no line", async () => {
  const page = await renderPage({ spec })
  const pages = {
    1: `# One${fence('ls')}`,
    '2é': `# Two${fence('ls')}`,
    3: `# Three${fence('cd /etc')}`,
  }
  const files = Object.entries(pages).map(
    ([name, text]) => [`${name}/README.md`, new TextEncoder().encode(text)] as const,
  )
  void startWorkshop(page.owner, { ...stored.workshop, files: new Map(files) }, {})
  await page.shows(() => page.get('terminal-screen'))
  const isAt = (end: string) => prints(page, `${end} $`)
  const addShell = () => page.click(page.role('button', 'New shell'))
  await isAt('/1')
  await addShell()
  await isAt('/1')
  const input = document.activeElement as HTMLElement
  await page.press('cat <<END')
  await press(page, 'Next: Two')
  await page.advance('1s')
  await page.press('{Enter}', input)
  await page.advance('1s')
  expect(page.text('terminal-screen')).not.toContain('cd ')
  await page.press('END{Enter}', input)
  await isAt('/2é')
  await page.press('cd /tmp{Enter}', input)
  await isAt('/tmp')
  await addShell()
  await isAt('/2é')

  await page.click('terminal-toggle')
  await press(page, 'Next: Three')
  await page.click('terminal-toggle')
  await isAt('/3')
  await press(page, 'Run: cd /etc')
  await isAt('/etc')
  await page.reload()
  await isAt('/etc')
})

it('lists scenarios by their titles, and asks for the port of a traffic selector', async () => {
  const page = await renderPage({ spec })
  const index = JSON.stringify({ details: { intro: { text: 'a.md' } } })
  const texts = {
    'structure.json': '{"items": [{"path": "b", "title": "Ports"}, {"path": "a"}]}',
    'a/index.json': index,
    'b/index.json': index,
    'b/a.md': '[Access ports]({{TRAFFIC_SELECTOR}})',
  }
  const files = Object.entries(texts).map(
    ([path, text]) => [path, new TextEncoder().encode(text)] as const,
  )
  void startWorkshop(page.owner, { ...stored.workshop, files: new Map(files) }, {})
  await page.click(await page.shows(() => page.role('button', 'Ports b')))
  await page.click(await page.shows(() => page.within('workshop').role('textbox', 'Port')))
  await page.press('30080{Enter}')
  await page.until(() => expect(page.text('browser')).toContain('30080'))
})

it("runs a scenario's scripts once, checks its steps, and keeps the user's tab", async () => {
  const page = await renderPage({ spec })
  await page.write('# mine')
  const steps = [
    { text: '1.md', background: 'fail.sh', verify: '1.sh' },
    { text: '1.md', verify: '2.sh' },
  ]
  const intro = { text: 'intro.md', background: 'back.sh', foreground: 'front.sh' }
  const assets = { host01: [{ file: '*', target: '~/' }] }
  pick(page, {
    's/index.json': JSON.stringify({ details: { intro, steps, assets } }),
    's/intro.md': '![own](a.png) ![remote](https://pictures.test/a.png)',
    's/a.png': 'pixels',
    's/assets/web.yaml': configMap,
    's/back.sh': 'sleep 5; echo once >>/tmp/count',
    's/front.sh': 'until [ -f /tmp/count ]; do sleep 1; done; echo "Set up"',
    's/fail.sh': 'echo broken; exit 3',
    's/1.md': fence('kubectl apply -f web.yaml\nwc -l /tmp/count', '{{exec}}'),
    's/1.sh': 'kubectl get configmap theirs',
    's/2.sh': 'python3 -V 2>/dev/null || exit 1',
  })
  await page.click(
    await page.shows(() => page.within('opening').role('button', 'Open instructions')),
  )
  await prints(page, 'Set up')
  expect(findTab(page.owner, 'my-web.yaml')?.text).toBe('# mine')
  expect(page.has('exercise-bar')).toBe(true)
  expect(page.within('workshop').role('img').getAttribute('src')).toMatch(/^data:image\/png/)
  await press(page, 'Load pictures from pictures.test')
  expect(page.within('workshop').roles('img')).toHaveLength(2)
  expect(JSON.stringify(await page.session.engine.lab.run())).not.toContain('pixels')

  await page.reload()
  await press(page, 'Next: Step 1')
  await page.shows(() => expect(page.text('workshop-setup')).toMatch(/failed with code 3.*broken/))
  const check = async (verdict: string) => {
    await press(page, 'Check')
    await page.shows(() => page.get('workshop-verdict', { verdict }))
  }
  await check('failed')
  await press(page, 'Run all')
  await prints(page, '1 /tmp/count')
  await check('passed')
  await press(page, 'Next: Step 2')
  await check('not-simulated')
})

it('opens one page, gives a shell the focus, and asks before it types kubectl there', async () => {
  const meta = Object.assign(document.createElement('meta'), {
    name: 'kubarium-workshops',
    content: 'workshops/mine.zip',
  })
  document.head.append(meta)
  const page = await renderPage({ spec })
  await page.shows(() => expect(page.text('served-workshop')).toContain('workshop mine.'))
  meta.remove()
  pick(page, { 'a.md': fence('minikube ssh\nkubectl get nodes') + fence('http://localhost:8001/') })
  await press(page, 'Run: minikube ssh')
  await page.shows(() => expect(page.get('terminal').contains(document.activeElement)).toBe(true))
  await press(page, /^Run: kubectl/)
  await page.until(() => page.within('workshop').role('button', 'Run there'))
  await press(page, 'Run in new terminal')
  await prints(page, 'control-plane')
  await press(page, 'http://localhost:8001/')
  await page.shows(() => page.get('browser'))
})

it('opens a workshop that version 1.1 stored, and deletes its files with its last run', async () => {
  const page = await renderPage({ spec })
  const { key, files, ...source } = stored.workshop
  const contents = Object.entries(files).map(
    ([path, text]) => [path, new TextEncoder().encode(text)] as const,
  )
  await setMany(
    [...Object.entries(stored.run), [key, { ...source, files: new Map(contents) }]],
    store(),
  )
  await page.click('learn')
  await page.click(page.byText('Open workshop…'))
  await page.click(await page.shows(() => page.byText('Continue on page 2')))
  await page.untilReady('web-', 2)
  await press(page, /^Run: kubectl apply/)
  await prints(page, 'deployment.apps/web unchanged')

  await page.choose('workshop-menu', 'exit')
  await page.wait(2_000)
  void deleteUnlockedRuns()
  await page.shows(async () => expect(String(await keys(store()))).not.toContain('workshop/'))
})

it('starts no workshop from a link that promises to apply nothing', async () => {
  const page = await renderPage({ spec })
  const url = 'https://courses.example.dev/a.zip'
  const zip = zipSync({ 'a.md': Uint8Array.from(Buffer.from(fence('kubectl get pods'))) })
  const fetching = vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response(zip))
  onTestFinished(() => fetching.mockRestore())
  void page.owner.features.openWorkshop?.({ url, isLinked: true })
  await page.shows(() => page.byText(/^This opens a workshop/))
  await page.click(page.byText('Cancel'))
  expect(fetching).not.toHaveBeenCalled()

  void openLink(page.session, `#open=${url}`)
  await page.click(await page.shows(() => page.byText('Allow site')))
  await page.shows(() => expect(page.text('opening')).toMatch(/Open instructions.*no manifests/))
  expect(page.has('workshop')).toBe(false)
})
