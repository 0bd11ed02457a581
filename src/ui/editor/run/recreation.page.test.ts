import { beforeAll, expect, it, vi } from 'vitest'
import { renderPage, type TestPage } from '../../../testing/page/page'
import { shellHistoryStore } from '../../commands/shell/shell-history'
import { setExercise } from '../../session/teaching/spoilers'
import { shownEditorStore } from '../shown-editor'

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
  await page.until(() =>
    expect(page.text('action-dialog')).toContain('each pod that uses it: reader'),
  )
  expect(page.text('data-loss')).toBe("The files on claim rows will be lost. You can't undo this.")
  expect(page.text('recreation-loss')).toContain('The files on claim rows will be lost.')
  await page.advance('5s')
  expect(livePod('reader')?.metadata).not.toHaveProperty('deletionTimestamp')
  await page.click(page.role('button', 'Delete and apply'))
  await untilCreated('rows')
  await untilCreated('reader')
  expect(page.has('undo')).toBe(false)
})

it('deletes nothing if the edited text, or its new object, would be refused', async () => {
  const uid = () => page.session.cluster.persistentVolumeClaims.get('default/kept')?.metadata.uid
  const claim = (spec: string) =>
    `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: kept}, ${spec}}`
  const changed = claimSpec('ReadWriteOncePod')
  await page.apply(claim(claimSpec()))
  await untilCreated('kept')
  const limit = 'kubectl create quota disks --hard=requests.storage=3Gi'
  await page.command({ type: 'typeLine', session: 'a', line: limit })
  await page.advance('10s')
  const before = uid()
  for (const [text, error] of [
    [claim(changed.replace('accessModes', 'acessModes')), 'unknown field'],
    [claim(changed.replace('1Gi', '9Gi')), 'exceeded quota'],
    [`kind: Secret\n---\n${claim(changed)}`, 'apiVersion'],
    [settings('data: {}').replace('settings', 'other'), 'no longer changes'],
  ] as const) {
    await applyRefused(claim(changed))
    await page.shows(() => expect(buttons()).toHaveLength(1))
    // In a browser, an edit of another line leaves the refusal and its button in place.
    const { editor } = shownEditorStore(page.owner).getState().shown!
    vi.spyOn(editor, 'text').mockReturnValueOnce(text)
    await page.click(buttons()[0]!)
    await page.until(() => expect(page.text('messages')).toContain('Nothing was deleted'))
    expect(page.text('messages')).toContain(error)
    expect(uid()).toBe(before)
  }
  // The quota is full, but the old claim will leave room for the new one.
  await applyRefused(claim(changed))
  await page.click(await page.shows(() => page.role('button', 'Delete and apply')))
  await page.until(() => expect(uid()).not.toBe(before))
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
