import { expect, it } from 'vitest'
import { renderPage } from '../../../testing/page/page'

const database = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: postgres
          image: postgres:17
          env:
            - {name: POSTGRES_PASSWORD, value: example}
            - {name: PGDATA, value: /data/pgdata}
          readinessProbe: {tcpSocket: {port: 5432}}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
`

it('shows a disk as stuck on a lost worker, until the user marks the worker out of service', async () => {
  const page = await renderPage({ spec: { storage: true, masters: 1 } })
  const disk = () => page.get('disk', { name: 'data' })
  await page.apply(database)
  await page.advance('1m')
  const { name: oldPod, node: oldNode = '' } = page.readyPods('db-')[0]!.dataset
  expect(disk().dataset.node).toBe(oldNode)

  await page.act(page.machine(oldNode), 'Power off')
  await page.advance('7m')
  const replacement = () => page.pods().find(({ dataset }) => dataset.name !== oldPod)!
  expect(replacement().ariaDescription).toContain(`Disk is on ${oldNode}`)
  expect(disk().ariaDescription).toBe(`Claim data, 1Gi, Stuck on ${oldNode}`)
  await page.act(replacement(), 'Show details')
  expect(page.text('verdict')).toContain(`still attached to ${oldNode}`)

  await page.act(disk(), `Mark ${oldNode} out of service…`)
  await page.click(page.within('action-dialog').role('button', 'Mark out of service'))
  await page.until(() => expect(replacement().dataset.ready).toBe('true'), { every: '30s' })
  expect(disk().dataset.node).toBe(replacement().dataset.node)
})
