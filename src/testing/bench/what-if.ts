import { reportOn, startApp, tier } from '../what-if/local-pool'
import { type Measurement, measureCost, measureRepeatedly, sized } from './measurement'

const web = tier('web', { service: 'type: NodePort,' })
const threeTiers =
  tier('web', {
    replicas: 2,
    service: 'type: NodePort,',
    container: 'env: [{name: API_URL, value: "http://api:8080"}],',
  }) +
  tier('api', { container: 'env: [{name: DB_HOST, value: db}],' }) +
  tier('db', {
    image: 'postgres:16',
    port: 5432,
    container: 'env: [{name: POSTGRES_PASSWORD, value: x}],',
  })

const VISIT_COUNT = sized(5_000, 100)

/** Measures a report without fixes on one core, and the cost of one visit through the same app. */
export async function whatIfReport(): Promise<Measurement[]> {
  const engine = await startApp(sized(threeTiers, web))
  let visit = { from: '', url: '' }
  const report = await measureCost(async () => {
    visit = (await reportOn(engine)).visit
  })
  await engine.command([{ type: 'startTraffic', ...visit, perSecond: 100 }])
  const visits = await measureRepeatedly(`${VISIT_COUNT}-visits`, () =>
    measureCost(
      async () => void (await engine.command([{ type: 'advance', by: `${VISIT_COUNT / 100}s` }])),
    ),
  )
  return [
    { name: 'what-if-report-wall', value: Math.round(report.wall), unit: 'ms' },
    { name: 'what-if-report-cpu', value: Math.round(report.cpu), unit: 'ms' },
    ...visits,
  ]
}
