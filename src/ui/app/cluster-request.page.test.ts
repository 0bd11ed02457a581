import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'

const prepare = `mkdir -p 'my app/empty'; cd 'my app'; printf '\\377' > .env; ln -s .env link
echo 'echo ran' > run.sh; chmod 750 run.sh; echo 'FROM nginx' > Dockerfile; docker build -t site:1 .
echo '{kind: Cluster, apiVersion: kind.x-k8s.io/v1alpha4, name: demo, nodes: [{labels: {a: b}}]}' | kind create cluster --config -`

it('creates the cluster that a command needs, with the files, images and directory', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const type = async (line: string) => {
    const [result] = await page.command({ type: 'typeLine', session: 'test', line })
    return result?.ok && result.typed?.stdout
  }
  await page.click('terminal-toggle')
  await type(prepare)
  expect(page.text('cluster-request')).toContain('kind needs a new cluster with 1 node.')
  await page.click(page.role('button', 'Create cluster'))
  await page.shows(() => page.machine('demo-control-plane'))
  await page.until(() => expect(page.text('terminal-screen')).toMatch(/kind-demo\s*~\/my app \$/), {
    within: '10s',
  })
  expect(page.has('cluster-request')).toBe(false)
  const check = `cd 'my app'; ./run.sh; xxd -p link; ls -d empty; kubectl get node -l a=b -o name
kind load docker-image site:1 --name demo && echo loaded`
  expect(await type(check)).toBe('ran\nff\nempty\nnode/demo-control-plane\nloaded\n')
})

it('offers nothing during a lesson', async () => {
  const page = await renderPage({ hash: '#lesson=down-after-release' })
  await page.shows(() => page.role('button', /Hint/))
  await page.command({ type: 'typeLine', session: 'test', line: 'kind create cluster' })
  expect(page.session.lab.get()?.clusterRequest).toBeDefined()
  expect(page.has('cluster-request')).toBe(false)
})
