import { expect, it, vi } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage } from '../../testing/page/page'
import { graphOf } from '../kinds/graph/source'
import { select } from '../session/view/ui-state'
import { applyFailureStore } from '../session/work/apply-failure'

it('offers a failed Apply until its text changes, and quotes the line at fault', async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  const failure = () => applyFailureStore(page.session).getState().failure?.sentence
  await page.apply(web(-1, 'nginx:1.27'))
  await page.until(() => expect(failure()).toBe('Apply failed for 1 of 2 objects in web.yaml.'))
  expect(page.text('announcements')).toMatch(/in web.yaml. Line \d+: .*replicas/)

  const misspelled = web(1, 'ngnix:1.27')
  await page.write(misspelled.replace('name: web', 'name: other'))
  expect([failure(), page.has('messages')]).toEqual([undefined, false])
  // The Machines view has no graph, but the editor marks its loose ends.
  const { declared } = graphOf(page.session)
  await page.shows(() => expect(declared.get().nodes.map(({ name }) => name)).toContain('other'))

  await page.apply(misspelled)
  await page.advance('10s')
  await page.act(page.pods()[0]!, 'Show details')
  const line = misspelled.split('\n').findIndex((text) => text.includes('ngnix')) + 1
  await page.shows(() => expect(page.text('manifest-quote')).toContain(`web.yaml, line ${line}`))
  // The quote has its room while its line is still searched, so that no button moves later.
  vi.spyOn(page.owner.features.editor!, 'findOrigin').mockReturnValue(new Promise(() => {}))
  select(page.owner, { kind: 'deployment', key: 'default/web' })
  await page.shows(() => expect(page.get('manifest-quote')).toHaveProperty('disabled', true))
  vi.mocked(page.owner.features.editor!.findOrigin).mockRestore()
  await page.shows(() => expect(page.text('verdict')).toMatch(/Image not found.*ngnix:1.27/))
  expect(page.get('verdict').className).toContain('tone-red')

  // A direction override in a name would reverse the rest of each message.
  const role = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: a\u202eb}\n'
  await page.apply(role)
  await page.until(() => expect(page.text('messages')).toContain('/a\\u202eb created'))
  await page.advance('5s')
  expect(page.text('narrator')).toContain('a\\u202eb')
  expect(page.text('narrator')).not.toContain('\u202e')
  await page.click('undo')
  await page.until(() => expect(page.text('notice')).toContain('/a\\u202eb deleted'))
})

it('opens a manifest that is pasted on the stage, and names tabs after pasted apps', async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  const names = () => page.all('tab').map(({ dataset }) => dataset.name)
  const app = (name: string) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n---\n${web(1, 'nginx').replaceAll('web', name)}`
  const paste = async (text: string, target = page.machine('worker-1')) => {
    target.focus()
    if (target instanceof HTMLTextAreaElement) target.select()
    await page.user.paste(text)
  }
  const [starter] = names()
  await paste('kubectl get pods')
  await page.shows(() => expect(page.text('notice')).toContain("isn't a manifest"))
  await paste(`\`\`\`yaml\n${app('mine')}\n\`\`\``)
  await page.shows(() => expect(names()).toEqual([starter, 'mine.yaml']))
  expect(page.text('notice')).toBe("Cleaned up and opened mine.yaml. It isn't applied yet.")
  await page.click('undo')
  expect(names()).toEqual([starter])

  const text = () => page.get('editor').querySelector('textarea')!
  await paste(app('shop'), text())
  await page.shows(() => expect(names()).toEqual(['shop.yaml']))
  expect(page.has('example-hint')).toBe(false)
  page.owner.features.editor!.provideFile('task.yaml', app('task'))
  await page.wait()
  await paste(app('solution'), text())
  await page.wait()
  expect(names()).toEqual(['shop.yaml', 'task.yaml'])
  await page.click('new-tab')
  await paste('FROM nginx\nCOPY . /srv\n', await page.shows(text))
  await page.shows(() => expect(names().at(-1)).toBe('Dockerfile'))
})

it('corrects a misspelled selector and field by a button, with Undo', async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  const text = () => page.get('editor').querySelector('textarea')!.value
  const right = web(1, 'nginx')
  const wrong = right.replace(/(kind: Service[\s\S]*app: )web/, '$1wbe')
  await page.write(wrong)
  await page.click(await page.shows(() => page.role('button', 'Use web')))
  await page.shows(() => expect(text()).toBe(right))
  await page.click('undo')
  await page.shows(() => expect(text()).toBe(wrong))

  await page.apply(right.replace('replicas', 'replica'))
  await page.click(await page.until(() => page.role('button', 'Use replicas')))
  await page.shows(() => expect(text()).toBe(right))
})
