// Opens the close-ups of the scheduler and of a Service with each of their marks.
import { expect, it } from 'vitest'
import type { CloseUpParts, PicturePart } from '#engine/lab/lessons/mark'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { renderPage } from '../../../testing/page/page'
import { setExercise } from '../../session/teaching/spoilers'
import { openCloseUp } from '../../session/view/direction-state'

const manifest = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      nodeSelector: {kubernetes.io/hostname: worker-1}
      tolerations: [{key: gpu, operator: Exists}]
      containers:
        - name: web
          image: nginx
          ports: [{containerPort: 80, name: http}, {containerPort: 81}]
          resources: {requests: {cpu: 3}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: yearly}
spec:
  schedule: '@yearly'
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          priorityClassName: missing
          containers: [{name: job, image: busybox, ports: [{containerPort: 9000}]}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports:
    - {name: a, port: 80, targetPort: http}
    - {name: b, port: 80, protocol: UDP}
    - {name: c, port: 443, targetPort: https}
---
apiVersion: v1
kind: Service
metadata: {name: peers}
spec: {clusterIP: None, selector: {app: none}}
`

type Case<Kind extends CloseUp['kind']> = readonly [
  object: string,
  mark: PicturePart<CloseUpParts[Kind]>,
  lit: string,
  shown: string,
]

const schedulerCases: readonly Case<'scheduler'>[] = [
  ['deploy/web', { part: 'requests', container: 'web' }, 'cpu: 3', 'of 4 cpu free'],
  ['deploy/web', { part: 'nodeSelector' }, 'hostname=worker-1', 'needs the label'],
  ['deploy/web', { part: 'tolerations' }, 'gpu', 'no taint'],
  ['cronjob/yearly', { part: 'priorityClassName' }, 'missing', 'No pod'],
]

const serviceCases: readonly Case<'service'>[] = [
  ['svc/web', { part: 'type' }, 'ClusterIP', 'no address'],
  ['svc/web', { part: 'ports' }, '443 c', 'nginx listens on 80'],
  ['svc/web', { part: 'ports', item: '443' }, '443 c', 'declares no port named https'],
  ['svc/web', { part: 'port', item: '80/UDP' }, '80/UDP', 'refused: nginx listens on 80'],
  ['svc/web', { part: 'targetPort', item: '443' }, 'https', 'declares no port named https'],
  ['svc/peers', { part: 'clusterIP' }, 'None', 'NXDOMAIN'],
  ['deploy/web', { part: 'containerPort', item: '80' }, '80 (http)', 'takes its number'],
  ['deploy/web', { part: 'containerPort', item: '81' }, '81', 'only informs'],
  ['cronjob/yearly', { part: 'containerPort' }, '9000', 'No Service selects'],
]

it('outlines each field with its value, and hides the causes in an exercise', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  await page.apply(manifest)
  await page.advance('20s')
  const open = async <Kind extends CloseUp['kind']>(
    kind: Kind,
    [object, mark, lit, shown]: Case<Kind>,
  ) => {
    const [resource = '', name] = object.split('/')
    openCloseUp(page.owner, { kind, objects: { type: 'objects', resource, name }, mark } as CloseUp)
    await page.shows(() => {
      const text = page.within('close-up').select('[data-lit]').textContent!
      expect(text.toLowerCase()).toContain(mark.part.toLowerCase())
      expect(text).toContain(lit)
      expect(page.text('close-up')).toContain(shown)
    })
  }
  for (const one of schedulerCases) await open('scheduler', one)
  for (const one of serviceCases) await open('service', one)
  await open('scheduler', schedulerCases[0]!)
  await page.click(page.get('close-up-view', { view: 'scores' }))
  expect(page.text('node-row', { node: 'worker-1' })).toContain('Insufficient cpu')

  setExercise(page.owner, 0)
  await open('scheduler', ['deploy/web', { part: 'nodeSelector' }, 'worker-1', 'no node yet'])
  expect(page.text('close-up')).not.toContain('needs the label')
  await open('service', ['svc/web', { part: 'targetPort', item: '443' }, 'https', 'From a pod'])
  expect(page.text('close-up')).not.toMatch(/declares no port|listens/)
})
