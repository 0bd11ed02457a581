import { expect, it, vi } from 'vitest'
import { web } from '../../../testing/page/manifests'
import { renderPage } from '../../../testing/page/page'
import { setExercise } from '../../session/teaching/spoilers'
import { showDetails } from '../../session/view/ui-state'
import { shownEditorStore } from '../shown-editor'

const spec = { masters: 1 }
const manifest = web(3, 'nginx:1.27')

it('notes the state, an edit and a cause, but nothing stale and nothing in an exercise', async () => {
  const page = await renderPage({ spec })
  const shows = (...texts: string[]) =>
    page.shows(() => expect(page.texts('line-note')).toEqual(texts))
  await page.apply(manifest)
  await page.settle()
  await shows('3 ready', '3 endpoints')
  const send = vi.spyOn(page.session.engine.transport, 'send')
  await page.write(web(3, 'ngnix'))
  await shows('3 ready', 'replaces 3 pods', '3 endpoints')
  // Even a dry run would reach webhooks and the audit log.
  expect(send).not.toHaveBeenCalled()
  await page.apply(web(3, 'ngnix'))
  await page.advance('30s')
  await shows('3 ready · 1 not ready', 'image not found', '3 endpoints')
  expect(page.text('manifest')).toMatch(/kubectl describe pod\/web-/)
  await page.write(web(3, '[ngnix'))
  await shows('3 endpoints')
  expect(page.has('left-object')).toBe(false)
  await page.write(web(4, 'ngnix'))
  setExercise(page.owner, 0)
  await shows()
})

it("doesn't blame a line whose value the cluster doesn't have", async () => {
  const page = await renderPage({ spec })
  await page.apply(manifest)
  await page.settle()
  const line =
    "kubectl set image deploy/web '*=nginx:1.277'; kubectl set selector svc web app=other"
  await page.command({ type: 'typeLine', session: 'a', line })
  await page.advance('30s')
  await page.shows(() => {
    expect(page.texts('line-note')).toContain('3 ready · 1 not ready')
    expect(page.texts('line-note')).toContain('the cluster has nginx:1.277')
    expect(page.texts('line-note').join()).not.toMatch(/not found|matches no pods/)
  })
})

it("follows the namespace of kubectl's context", async () => {
  const page = await renderPage({ spec })
  const shows = (...texts: string[]) =>
    page.shows(() => expect(page.texts('line-note')).toEqual(texts))
  const use = (namespace: string) => {
    const line = `kubectl config set-context --current --namespace=${namespace}`
    return page.command({ type: 'typeLine', session: 'a', line })
  }
  await page.command({ type: 'typeLine', session: 'a', line: 'kubectl create namespace shop' })
  await page.write(manifest)
  await use('shop')
  await page.click('apply')
  await page.settle()
  await shows('3 ready', '3 endpoints')
  await use('default')
  await shows('not applied in default', 'not applied in default')
  await page.click('apply')
  await page.settle()
  await shows('3 ready in default', '3 endpoints in default')
  expect(page.has('left-object')).toBe(false)

  await page.write(manifest.split('---')[1]!)
  await page.shows(() => expect(page.text('left-object')).toMatch(/^Deployment web in \w+ left/))
})

it('offers to delete an object that left the text, and shows a typed object in Details', async () => {
  const page = await renderPage({ spec })
  await page.apply(manifest)
  await page.settle()
  await page.shows(() => expect(page.texts('line-note')).toContain('3 endpoints'))
  await page.write(manifest.split('---')[0]!)
  await page.shows(() => expect(page.text('left-object')).toContain('Service web left this text'))
  await page.click(page.role('button', 'Delete it'))
  await page.until(() =>
    expect([page.has('service'), page.has('left-object')]).toEqual([false, false]),
  )

  await page.command({
    type: 'typeLine',
    session: 'a',
    line: 'kubectl create deploy typo --image=ngnix',
  })
  await page.click(await page.until(() => page.role('button', 'Show the line')))
  await page.shows(() =>
    expect(page.role('tab', 'YAML').getAttribute('aria-selected')).toBe('true'),
  )
})

it("shows a stand-in's doubtful targetPort in Details as a warning, with its line", async () => {
  const page = await renderPage({ spec: { ...spec, calls: true } })
  await page.apply(`${web(1, 'acme/app')}      targetPort: 8080\n`)
  await page.untilReady('web-', 1)
  await page.advance('10s')
  showDetails(page.owner, { kind: 'service', key: 'default/web' })
  await page.shows(() => {
    expect(page.text('verdict')).toContain('Set the targetPort to 80, unless')
    expect(page.select('[data-testid="verdict"]').className).toContain('tone-amber')
    expect(page.text('manifest-quote')).toContain('targetPort: 8080')
  })
})

it('scrolls to a refused line, and not to its consequence', async () => {
  const page = await renderPage({ spec })
  await page.write(web(-1, 'nginx:1.27'))
  const reveal = vi.spyOn(shownEditorStore(page.owner).getState().shown!.editor, 'reveal')
  await page.click('apply')
  await page.until(() => expect(page.text('messages')).toContain('line 6'))
  await page.advance('10s')
  await page.shows(() => expect(page.texts('line-note')).toContain('matches no pods'))
  await page.wait()
  expect(reveal).toHaveBeenLastCalledWith({ first: 6, last: 6 })
})
