import { beforeEach, expect, it } from 'vitest'
import { renderPage, type TestPage } from '../../../testing/page/page'

let page: TestPage

const frames = () => page.all('namespace').map(({ dataset }) => dataset.name)
const heading = (name: string) => page.text('namespace', { name })

async function run(line: string): Promise<void> {
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.advance('1s')
}

beforeEach(async () => {
  page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.press('a', document.body)
})

it("frames the user's namespaces, with kubectl's place, the quota and a call's name", async () => {
  await run('kubectl create deploy web --image=nginx')
  expect(frames()).toEqual([])

  await run(
    'kubectl create ns prod; kubectl create ns dev; kubectl -n prod create quota q --hard=pods=1',
  )
  await run('kubectl -n prod run db --image=nginx --port=80 --expose; sleep 15')
  expect(frames()).toEqual(['default', 'prod', 'dev'])
  expect(heading('default')).toBe('Namespace default kubectl looks here')
  expect(page.text('quota')).toBe('Quota: pods 1 of 1, full')
  expect(page.text('app-card', { object: 'Pod/db' })).not.toContain('prod')
  expect(page.has('app-card', { object: 'Namespace/prod' })).toBe(false)
  await page.click(page.get('quota'))
  expect(page.text('inspector')).toContain('Used up')

  await run('kubectl exec deploy/web -- curl -s db.prod')
  expect(page.text('app-wire', { from: 'Deployment/web' })).toContain('db.prod')

  await run('kubectl config set-context --current --namespace dev')
  expect(heading('dev')).toBe('Namespace dev kubectl looks here')
  await run('rm .kube/config')
  expect(page.has('kubectl-namespace')).toBe(false)
})

it('folds many namespaces to their headings, and joins a user to a role', async () => {
  await run('for n in a b c d e f g; do kubectl create ns $n; kubectl -n $n create sa tool; done')
  await run('kubectl -n g create rolebinding jane --clusterrole=view --user=jane')
  expect(page.has('app-card')).toBe(false)

  await page.click(page.role('button', '2 objects in g'))
  const ends = page.all('app-wire', { from: 'RoleBinding/jane' }).map(({ dataset }) => dataset.to)
  expect(ends.sort()).toEqual(['ClusterRole/view', 'User/jane'])
  await page.click(page.get('app-card', { object: 'User/jane' }))
  expect(page.text('inspector')).toContain('Kubernetes stores no users')
})
