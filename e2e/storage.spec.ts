import { expect, test } from '@playwright/test'
import { Playground } from './page'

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

test("a database's row survives the loss of its worker", async ({ page }) => {
  const playground = new Playground(page)
  const disk = page.locator('[data-testid="disk"][data-name="data"]')
  const screen = page.getByTestId('terminal-screen')
  const psql = async (pod: string | null, query: string) => {
    await playground.speed('1×')
    await screen.click()
    await page.keyboard.type(`kubectl exec ${pod} -- psql -U postgres -c "${query}"`)
    await page.keyboard.press('Enter')
  }
  await playground.open()
  await playground.apply(database)
  await playground.speed('10×')
  await playground.expectReady('db-', 1)
  const oldPod = await playground.readyPods('db-').getAttribute('data-name')
  const oldNode = (await playground.readyPods('db-').getAttribute('data-node')) ?? ''
  await expect(disk).toHaveAttribute('data-node', oldNode)

  await page.getByRole('button', { name: 'Terminal' }).click()
  await expect(screen).toContainText('~ $')
  await psql(oldPod, "create table notes (body text); insert into notes values ('kept')")
  await expect(screen).toContainText('INSERT 0 1')

  await playground.act(playground.machine(oldNode), 'Power off')
  await playground.speed('60×')
  const replacement = playground.pods(`:not([data-name="${oldPod}"])`)
  await expect(replacement).toHaveAccessibleDescription(new RegExp(`Disk is on ${oldNode}`))
  await playground.speed('10×')
  await expect(disk).toHaveAccessibleDescription(`Claim data, 1Gi, Stuck on ${oldNode}`)
  await playground.act(replacement, 'Inspect')
  await expect(page.getByTestId('verdict')).toContainText(`still attached to ${oldNode}`)

  await playground.act(disk, `Mark ${oldNode} out of service…`)
  await page.getByRole('button', { name: 'Mark out of service', exact: true }).click()
  await expect(replacement).toHaveAttribute('data-ready', 'true')
  await expect(disk).toHaveAttribute(
    'data-node',
    (await replacement.getAttribute('data-node')) ?? '',
  )
  await psql(await replacement.getAttribute('data-name'), 'select * from notes')
  await expect(screen).toContainText(/kept\s*\(1 row\)/)
})
