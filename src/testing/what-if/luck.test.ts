// Verdicts that must depend neither on placement nor on the timing of visits.
import { expect, it, onTestFinished } from 'vitest'
import { titleOf } from '#teaching/what-if/text/spot-text'
import { exposed, reportOn, small, startApp, tier } from './local-pool'

const probe = 'readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2},'

async function run(app: string, ...only: string[]) {
  const engine = await startApp(app, { ...small, workers: 2 })
  onTestFinished(() => engine.close())
  const report = await reportOn(engine, { only })
  return { ...report, titles: report.weakSpots.map((spot) => titleOf(spot, report)) }
}

it('tries both placements of a database, and finds a gap that no visit falls into', async () => {
  const claim = `---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
  const db = tier('db', {
    image: 'redis:7',
    port: 6379,
    container: 'volumeMounts: [{name: v, mountPath: /data}],',
    pod: 'volumes: [{name: v, persistentVolumeClaim: {claimName: db}}],',
  })
  const app = tier('web', exposed) + tier('api', { replicas: 2, container: probe }) + db + claim
  const { titles, rows } = await run(
    app,
    'rollout/default/Deployment/db',
    'rollout/default/Deployment/api',
  )
  expect(titles).toContain('db starts two servers on one data directory')
  expect(titles).toContain('db has a rollout that can get stuck')
  expect(titles).toContain('api can drop requests when a pod stops')
  expect(rows.map(({ outcome }) => outcome?.finished)).toEqual([false, true])
})

it("guesses the loss of an emptyDir, and doesn't blame a StatefulSet's sound probe", async () => {
  const container = `${probe} volumeMounts: [{name: v, mountPath: /index_data}],`
  const pod = 'volumes: [{name: v, emptyDir: {}}],'
  const { titles, rows } = await run(
    tier('web', { kind: 'StatefulSet', container, pod }),
    'rollout',
  )
  expect(titles).toEqual(['web seems to keep data on an emptyDir', 'web has one pod'])
  expect(rows[0]?.outcome?.lostData).toEqual([])
})

it('reports visits that never recover', async () => {
  const service = 'clusterIP: None, publishNotReadyAddresses: true,'
  const app = tier('web', { kind: 'StatefulSet', replicas: 2, container: probe, service })
  const { titles } = await run(app, 'power-off/worker-2')
  expect(titles).toEqual(["web gets requests at pods that aren't ready"])
})
