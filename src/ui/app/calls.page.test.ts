import { expect, it } from 'vitest'
import { appFileName } from '#engine/lab/inspections/charts'
import { renderPage } from '../../testing/page/page'
import { editCall } from '../commands/workloads/call-actions'
import { openChartFile } from '../editor/chart/chart-tabs'
import { chartsStore } from '../editor/chart/charts'
import { findTab } from '../editor/tabs/tabs'

const web = (annotation = '') =>
  `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}${annotation}}
    spec:
      containers:
        - name: web
          image: acme/web
          env:
            - {name: DB_URL, value: 'postgres://shop:hunter2@db:5432/shop'}
            - {name: PAY_URL, value: 'https://pay.example.com'}
`.replaceAll('\n', '\r\n')

const others = `
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec: {containers: [{name: db, image: acme/db}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: '@daily'
  jobTemplate:
    spec:
      template:
        spec: {restartPolicy: Never, containers: [{name: report, image: acme/report}]}
`

it("explains a call, and edits it in another of an app's files", async () => {
  const settings = { arrangement: 'app' }
  const page = await renderPage({ spec: { masters: 1, workers: 1 }, settings })
  const { session } = page
  const addCall = async () => {
    const to = { id: 'Service default/db', namespace: 'default', name: 'db' }
    let isDone = false
    void editCall(session, { from: 'CronJob default/report', to, change: 'add' }).then(
      () => (isDone = true),
    )
    await page.shows(() => expect(isDone).toBe(true))
  }
  const files = [
    { name: 'others.yaml', data: others },
    { name: 'web.yaml', data: web() },
    { name: appFileName, data: '{"kind": "manifests", "path": ""}' },
  ]
  await page.command({ type: 'writeDirectory', path: 'shop', files })
  await page.shows(() => expect(chartsStore(page.owner.run).getState().charts).toHaveLength(1))
  await openChartFile(session, chartsStore(page.owner.run).getState().charts!, 'shop/others.yaml')
  await page.wait()
  await page.click('apply')
  await page.untilReady('web-', 1)
  await page.click('visitors-toggle')
  await page.advance('10s')
  await page.shows(() => expect(page.text('visitors')).toContain('1 call not simulated'))

  await page.click(page.select('[data-to="Service/db"][data-from="Deployment/web"] .wire-hit'))
  await page.shows(() => expect(page.text('call-details')).toContain('Show in editor'))
  expect(page.text('call-details')).toMatch(/Guessed, required.*DB_URL=postgres:\/\/shop:\*\*\*@db/)
  await page.click(page.role('button', 'Make optional'))
  const calls = ', annotations: {kubarium.io/calls: "db:5432 optional, pay.example.com:443"}'
  await page.shows(() => expect(findTab(page.owner, 'shop/web.yaml')?.text).toBe(web(calls)))
  await page.shows(() =>
    expect(page.text('call-details')).toContain('Apply makes this call optional'),
  )
  await page.click('undo')
  await page.shows(() => expect(findTab(page.owner, 'shop/web.yaml')?.text).toBe(web()))

  await addCall()
  expect(findTab(page.owner, 'shop/others.yaml')?.text).toContain(
    '      template:\n        metadata:\n          annotations:\n            kubarium.io/calls: db:5432\n',
  )

  await page.write('')
  await addCall()
  await page.shows(() => expect(page.text('action-dialog')).toMatch(/jobTemplate:.*"db:5432"/s))
})
