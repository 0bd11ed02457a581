import { expect, it } from 'vitest'
import { newClusterDefaults } from '#engine/lab/spec/spec'
import shop from '../../../testing/fixtures/shop.yaml?raw'
import { renderPage } from '../../../testing/page/page'
import { setExercise } from '../../session/teaching/spoilers'
import { viewStore } from '../../session/view/view-settings'
import { graphOf } from './source'

it('follows a manifest from the editor into the cluster', async () => {
  const settings = { twinOpen: true, twinTab: 'relations' }
  const page = await renderPage({
    spec: { masters: 1, provider: 'metallb', ...newClusterDefaults },
    settings,
  })
  const { declared, rows, cursorNode } = graphOf(page.session)
  const idsOf = (presence: string) =>
    declared.get().nodes.flatMap((node) => (node.presence === presence ? node.id : []))
  await page.write(shop)
  await page.settle()
  await page.shows(() => expect(idsOf('draft')).toHaveLength(13))
  expect(idsOf('live')).toEqual([])
  await page.press('{ArrowLeft}')
  expect(cursorNode.get()).toBe('CronJob default/report')

  await page.click('apply')
  await page.advance('1m')
  expect(idsOf('draft')).toEqual([])
  expect(
    declared.get().edges.map(({ id, label, problem }) => `${id} (${problem?.text ?? label})`),
  ).toMatchInlineSnapshot(`
    [
      "CronJob default/report uses Secret default/db-credentials (as variables)",
      "Deployment default/api uses Secret default/db-credentials (as variables)",
      "Deployment default/frontend uses ConfigMap default/frontend-config (as files)",
      "HorizontalPodAutoscaler default/api scales Deployment default/api ()",
      "Ingress default/shop routes Service default/frontend (shop.example.com/)",
      "NetworkPolicy default/db-clients isolates StatefulSet default/db (only from api and report on port 3306)",
      "PodDisruptionBudget default/frontend protects Deployment default/frontend ()",
      "Service default/api selects Deployment default/api (:80 → http)",
      "Service default/db selects StatefulSet default/db (:3306 → 3306)",
      "Service default/frontend selects Deployment default/frontend (:80 → http)",
      "StatefulSet default/db uses PersistentVolumeClaim default/data-db-0 (as files)",
      "StatefulSet default/db uses Secret default/db-credentials (as variables)",
    ]
  `)

  const before = declared.get()
  await page.apply(shop.replace('replicas: 3', 'replicas: 4'))
  await page.advance('5s')
  expect(rows.get()['Deployment default/frontend']).toMatchObject([
    { owner: { kind: 'ReplicaSet' }, pods: { length: 4 } },
  ])
  expect(declared.get()).toBe(before)

  const url = 'http://api.default/'
  await page.command({ type: 'startTraffic', from: 'outside', url, perSecond: 2 })
  await page.advance('3s')
  expect(page.text('table')).toMatch(/Deployment api\s*calls\s*Service db/)
  await page.click(page.role('tab', 'Requests'))
  expect(page.text('table')).toMatch(/Service default\/db\s*default\/db-0\s*ok\s*\d\.\d/)
  const cells = [...page.get('table').querySelectorAll<HTMLElement>('[role="gridcell"]')]
  await page.click(cells.find((cell) => cell.textContent === 'default/db-0')!)
  await page.shows(() => expect(page.text('wire-details')).toContain('from the DNS records'))
  await page.click(page.role('tab', 'Relations'))
  await page.click(page.within('table').role('gridcell', 'routes'))
  await page.shows(() => expect(page.text('wire-details')).toContain('endpoints of frontend'))

  await page.write(shop.replace('key: root-password', 'key: root-pasword'))
  await page.shows(() => expect(page.text('table')).toContain('broken, not applied'))
  await page.click(page.within('table').role('gridcell', /^broken/))
  await page.shows(() => expect(page.text('inspector')).toContain('Did you mean root-password?'))
  setExercise(page.owner, 0)
  await page.wait()
  expect(page.text('table')).not.toContain('broken')

  setExercise(page.owner, undefined)
  viewStore(page.owner).setState({ editorOpen: false, showSystem: true })
  await page.wait()
  expect(idsOf('live')).toContain('Deployment kube-system/coredns')
  expect(declared.get().edges.filter(({ problem }) => problem)).toEqual([])
})
