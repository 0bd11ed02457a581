// The attached page behind the guard of `kubarium attach`, with a record of all traffic to the cluster.
import { createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, onTestFinished } from 'vitest'
import type { ApiRequest } from '#engine/client/request'
import type { WatchSink } from '#engine/client/transport'
import * as extras from '#engine/cluster/extras'
import { defaultSpec } from '#engine/lab/spec/spec'
import { guard } from '#hosts/command/attach/guard'
import { Engine } from '#hosts/worker/engine'
import { clearBrowserStorage } from '../../../testing/page/lifecycle'
import { TestPage } from '../../../testing/page/page'
import { textOf } from '../../../testing/page/queries'
import { statusOf } from '../../kinds/cluster/current-status'
import { openAttachedSession } from '../../session/attached/session'
import { Run } from '../../session/owners/run'
import { pageFixture } from '../../session/owners/session-fixture'
import { select } from '../../session/view/ui-state'
import { AttachedApp } from './attached-app'

const NAMESPACE = '/api/v1/namespaces/default'

async function renderAttached() {
  await clearBrowserStorage()
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  const engine = new Engine({
    spec,
    speed: 1,
    loadExtras: async () => extras,
    onFailure: expect.fail,
  })
  const page = new TestPage(pageFixture())
  await page.wait()
  const create = async (resource: string, name: string, fields: object) => {
    const body = { metadata: { name }, ...fields }
    const sent = engine.transport.send({ method: 'POST', path: `${NAMESPACE}/${resource}`, body })
    await page.wait()
    expect(await sent).toMatchObject({ status: 201 })
  }
  await create('secrets', 'listed', { stringData: { password: 'first-value', user: 'a' } })
  const requests: ApiRequest[] = []
  const downloads: unknown[] = []
  const recorder = {
    async send(request: ApiRequest) {
      requests.push(request)
      const response = await engine.transport.send(request)
      downloads.push(response)
      return response
    },
    watch(request: ApiRequest, sink: WatchSink) {
      requests.push(request)
      const onEvent: WatchSink['onEvent'] = (event) => {
        downloads.push(event)
        sink.onEvent(event)
      }
      return engine.transport.watch(request, { ...sink, onEvent })
    },
  }
  const permissions = { namespaces: [], allowsWrites: false }
  const session = openAttachedSession(page.owner, {
    attachment: { ...permissions, context: 'test', server: 'test', defaultNamespace: 'default' },
    transport: guard(recorder, permissions),
    state: () => 'open',
    subscribe: () => () => {},
    close: () => engine.close(),
  })
  page.owner.run = new Run({ spec, id: undefined }, session)
  const root = createRoot(document.body.appendChild(document.createElement('div')))
  root.render(createElement(AttachedApp, { session }))
  onTestFinished(() => {
    root.unmount()
    page.owner.close()
    document.body.replaceChildren()
  })
  await page.wait()
  const downloadedValues = () =>
    ['first-value', 'second-value'].filter((value) =>
      JSON.stringify(downloads).includes(btoa(value)),
    )
  return { page, create, requests, downloadedValues }
}

it("requests a Secret's data only when the user opens it, and reports no missing key", async () => {
  const { page, create, requests, downloadedValues } = await renderAttached()
  await create('secrets', 'watched', { stringData: { password: 'second-value' } })
  const env = ['listed', 'watched', 'absent'].map((name) => ({
    name,
    valueFrom: { secretKeyRef: { name, key: 'password' } },
  }))
  await create('pods', 'web', { spec: { containers: [{ name: 'web', image: 'nginx', env }] } })
  const expectNothingFalse = () =>
    expect(textOf(document.body)).not.toMatch(/No key|no key|0 keys|0 values|No values/)
  await page.shows(() => expect(textOf(document.body)).toContain('2 keys'))
  await page.shows(() =>
    expect(statusOf(page.session).get().statements.join(' ')).toContain(
      "Secret absent doesn't exist.",
    ),
  )
  expectNothingFalse()

  await page.click(page.select('[data-testid="arrangement"] [data-arrangement="app"]'))
  const card = (name: string) => textOf(page.select(`[data-object="Secret/${name}"]`))
  await page.shows(() => expect(card('absent')).toContain('No such Secret'))
  expect(card('listed')).toBe('listed Secret, as variables')
  expect(card('watched')).toBe('watched Secret, as variables')
  expectNothingFalse()

  await page.choose('page-menu-toggle', 'tables')
  expect(page.roles('tab', /^Relations/)).toHaveLength(1)
  for (const tab of page.within(page.role('tab', /^Relations/).parentElement!).roles('tab')) {
    await page.click(tab)
    expectNothingFalse()
  }
  select(page.owner, { kind: 'object', key: NAMESPACE })
  await page.shows(() => expect(page.text('contents', { kind: 'Secret' })).toContain('2 Secrets'))
  await page.press('{Control>}k{/Control}')
  await page.press('listed')
  expectNothingFalse()

  const forSecrets = requests.filter(({ path }) => path.includes('/secrets'))
  expect(
    new Set(forSecrets.map(({ accept, query }) => `${accept} ${query?.includeObject}`)),
  ).toEqual(new Set(['application/json;as=Table;v=v1;g=meta.k8s.io Metadata']))
  expect(downloadedValues()).toEqual([])

  await page.press('{Escape}')
  select(page.owner, { kind: 'object', key: `${NAMESPACE}/secrets/listed` })
  await page.shows(() => expect(page.text('inspector')).toContain('Keys (2)password'))
  expect(downloadedValues()).toEqual(['first-value'])
})
