import { beforeAll, expect, it } from 'vitest'
import { renderPage, type TestPage } from '../../../testing/page/page'
import { shellHistoryStore } from '../../commands/shell/shell-history'
import { setExercise } from '../../session/teaching/spoilers'

let page: TestPage
beforeAll(async () => {
  page = await renderPage({ spec: { masters: 1, workers: 1, storage: true } })
})

const claimSpec = (mode = 'ReadWriteOnce') =>
  `spec: {accessModes: [${mode}], resources: {requests: {storage: 1Gi}}}`
const pod = (name: string, fields = '') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: c, image: nginx}], ${fields}}}`
const statefulSet = (mount = '', claims = '') => `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: redis, ${mount}}]}}
  ${claims}`
const settings = (rest: string) =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, immutable: true, ${rest}}`

const buttons = () => page.roles('button', /^Delete and apply/)
const livePod = (name: string) => page.session.cluster.pods.get(`default/${name}`)

async function applyRefused(manifest: string): Promise<void> {
  await page.apply(manifest)
  await page.until(() => expect(page.text('outcome')).toContain('1 refused'))
}

async function untilCreated(name: string): Promise<void> {
  await page.until(() => expect(page.text('messages')).toContain(`${name} created`))
}

it('creates a StatefulSet again, whose new pod gets the claim', async () => {
  await page.apply(statefulSet())
  await page.untilReady('db-', 1)
  await applyRefused(
    statefulSet(
      'volumeMounts: [{name: data, mountPath: /data}]',
      `volumeClaimTemplates: [{metadata: {name: data}, ${claimSpec()}}]`,
    ),
  )
  await page.shows(() => expect(page.text('recreation-loss')).toContain('files in them are lost'))
  await page.click(buttons()[0]!)
  await untilCreated('db')
  await page.untilReady('db-', 1)
  expect(livePod('db-0')?.spec.volumes?.[0]?.persistentVolumeClaim?.claimName).toBe('data-db-0')
  expect(JSON.stringify(shellHistoryStore(page.owner).getState())).toContain(
    'kubectl delete statefulset db --cascade=foreground',
  )
})

it('asks before it deletes a claim, and also deletes the pod that holds it', async () => {
  const app = (mode?: string) => `
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: rows}, ${claimSpec(mode)}}
---
${pod('reader', 'volumes: [{name: v, persistentVolumeClaim: {claimName: rows}}]')}`
  await page.apply(app())
  await page.untilReady('reader', 1)
  await applyRefused(app('ReadWriteOncePod'))
  await page.click(await page.shows(() => page.role('button', 'Delete and apply…')))
  await page.shows(() => expect(document.body.textContent).toContain("reader. You can't undo"))
  expect(page.text('recreation-loss')).toContain('The data of claim rows is lost.')
  await page.advance('5s')
  expect(livePod('reader')?.metadata).not.toHaveProperty('deletionTimestamp')
  await page.click(page.role('button', 'Delete and apply'))
  await untilCreated('rows')
  await untilCreated('reader')
})

it('creates a pod again, but not in an exercise', async () => {
  await page.apply(pod('single'))
  await page.untilReady('single', 1)
  await applyRefused(pod('single', 'initContainers: [{name: setup, image: busybox}]'))
  await page.shows(() => expect(buttons()).toHaveLength(1))
  setExercise(page.owner, 0)
  await page.wait()
  expect(buttons()).toEqual([])
  setExercise(page.owner, undefined)
  await page.wait()
  await page.click(buttons()[0]!)
  await untilCreated('single')
  expect(livePod('single')?.spec.initContainers).toHaveLength(1)
})

it('is offered only if the new object has no other error', async () => {
  await page.apply(settings('data: {a: old}'))
  await untilCreated('settings')
  await applyRefused(settings('data: {"not a key": new}'))
  expect(buttons()).toEqual([])
  await applyRefused(settings('data: {a: new}'))
  await page.shows(() => expect(buttons()).toHaveLength(1))
})
