import { expect, it } from 'vitest'
import { exposed, reportOn, small, startApp, tier } from './local-pool'

it("blames a headless Service's pod for its cached address, and gives Keycloak no replica", async () => {
  const cache = tier('cache', { image: 'redis:7', port: 6379, service: 'clusterIP: None,' })
  const web = tier('web', { ...exposed, container: 'env: [{name: REDIS_HOST, value: cache}],' })
  const engine = await startApp(web + cache + tier('login', { image: 'acme/keycloak:1' }), small)
  const only = ['rollout/default/Deployment/cache', 'delete-pod/default/Deployment/login']
  const report = await reportOn(engine, { only, skipsFixes: false })
  engine.close()
  const spots = report.weakSpots.map(({ workload, fix }) => [workload.name, fix])
  expect(spots.sort()).toEqual([
    ['cache', undefined],
    ['login', undefined],
  ])
})
