// Compares the close-ups of the controllers and the scheduler with the engine.
import { expect, it } from 'vitest'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { renderPage } from '../../../testing/page/page'
import { setExercise } from '../../session/teaching/spoilers'
import { openCloseUp } from '../../session/view/direction-state'

async function start(kind: CloseUp['kind']) {
  const page = await renderPage({ spec: { masters: 1 } })
  const run = async (line: string, duration = '5s') => {
    await page.command({ type: 'typeLine', session: 'test', line })
    await page.advance(duration)
  }
  const open = async (resource: string, name: string, text: string) => {
    openCloseUp(page.owner, { kind, objects: { type: 'objects', resource, name } })
    await page.shows(() => expect(page.text('close-up')).toContain(text))
  }
  return { page, run, open }
}

it('shows what each controller compares and did, and the real pods while one is off', async () => {
  const { page, run, open } = await start('controller')
  const loop = (kind: string) => page.within(page.get('loop', { actor: `${kind}-controller` }))
  const sides = (kind: string) => [loop(kind).text('wanted'), loop(kind).text('seen')]
  await run('kubectl create deployment web --image=nginx --replicas=3')
  await open('deploy', 'web', 'Created 3 pods')
  await run('kubectl scale rs -l app=web --replicas=5')
  await open('deploy', 'web', 'from 5 to 3')
  expect([sides('deployment'), sides('replicaset')]).toEqual([
    ['3', '3'],
    ['3 pods', '3 pods'],
  ])

  await run(
    'kubectl create quota few --hard=pods=3; sleep 1; kubectl scale deploy web --replicas=4',
  )
  await open('deploy', 'web', 'exceeded quota')
  expect(loop('replicaset').text('loop-action')).toContain('Tried to create')
  await run('kubectl create namespace shop')
  await open('ns', 'shop', 'Created ServiceAccount default')

  const manifest = '/etc/kubernetes/manifests/kube-controller-manager.yaml'
  await run(`ssh master-1 sed -i s/tokencleaner/-replicaset/ ${manifest}`, '30s')
  await run('kubectl delete pods --all')
  await open('deploy', 'web', 'Switched off')
  const object = { kind: 'Deployment', namespace: 'default', name: 'web' }
  expect(await page.session.engine.lab.inspect({ kind: 'controller', object })).toMatchObject({
    pauseMicros: expect.toSatisfy((micros: number) => micros >= 15e6 && micros < 30e6),
  })
  expect(page.session.cluster.replicaSets.all()[0]!.status.replicas).toBe(3)
  expect(sides('replicaset')).toEqual(['4 pods', '0 pods'])
  await run(`ssh master-1 rm ${manifest}`)
  await open('deploy', 'web', 'none is active')
  await run('kubectl autoscale deploy web --max=2')
  await open('hpa', 'web', '1 to 2')
  expect(page.texts('seen')).toEqual(['4 replicas', '4'])
})

it('marks the replicas of a ReplicationController, and a field of its template', async () => {
  const { page, run } = await start('controller')
  const objects = { type: 'objects', resource: 'rc', name: 'old' } as const
  const lit = () => page.text('close-up-figure')
  await page.apply(`
apiVersion: v1
kind: ReplicationController
metadata: {name: old}
spec:
  replicas: 2
  template:
    metadata: {labels: {app: old}}
    spec: {containers: [{name: web, image: nginx, args: [nginx, -g, daemon off;]}]}`)
  await page.advance('20s')
  openCloseUp(page.owner, { kind: 'controller', objects, mark: { part: 'replicas' } })
  await page.shows(() => expect(lit()).toMatch(/replicas: 2.*Ready 2 of 2/))
  expect(page.texts('loop-action')).toEqual([expect.stringContaining('Created 2 pods')])

  openCloseUp(page.owner, { kind: 'pod', objects, mark: { part: 'command', container: 'web' } })
  await page.shows(() => expect(lit()).toContain('Main process /docker-entrypoint.sh nginx -g'))
  await run('kubectl scale rc old --replicas=0')
  await page.shows(() => expect(page.text('close-up')).toMatch(/No pod.*Scaled to 0.*args: nginx/))
  setExercise(page.owner, 0)
  await page.wait()
  expect(page.text('close-up')).not.toMatch(/Scaled to 0|when this process exits/)
})

it("shows the scheduler's reasons and scores, and the pods that it skips", async () => {
  const { page, run, open } = await start('scheduler')
  const create = (name: string, cpu: number, more = {}) => {
    const containers = [{ name, image: 'nginx', resources: { requests: { cpu } } }]
    const overrides = JSON.stringify({ spec: { containers, ...more } })
    return run(`kubectl run ${name} --image=nginx --overrides='${overrides}'`)
  }
  await create('large', 3, { nodeName: 'worker-1' })
  await open('pod', 'large', 'skipped the scheduler')
  await create('small', 1)
  await create('web', 2)
  await open('pod', 'web', 'highest score')
  const request = { kind: 'pod', namespace: 'default', name: 'web' } as const
  const { rejected, scores } = ((await page.session.engine.lab.inspect(request)) as PodInspection)
    .decision!
  expect([rejected.length, scores.length]).toEqual([2, 2])
  for (const { node, reasons } of rejected) {
    expect(page.text('node-row', { node })).toContain(reasons.join(', '))
  }
  for (const { node, total } of scores) {
    const row = page.within(page.get('node-row', { node }))
    const parts = row.select('.cycle-bar').textContent!.match(/\d+/g)!
    expect(parts.reduce((sum, part) => sum + Number(part), 0)).toBe(total)
    expect(row.text('score-total')).toBe(`${total}`)
  }
  expect(page.text('binding')).toContain(
    page.session.cluster.pods.get('default/web')!.spec.nodeName,
  )

  const nodeSelector = { 'kubernetes.io/hostname': 'worker-1' }
  await create('urgent', 3, { nodeSelector, priorityClassName: 'system-cluster-critical' })
  await open('pod', 'urgent', 'after preempting large')
  await create('gated', 1, { schedulingGates: [{ name: 'example.com/hold' }] })
  await open('pod', 'gated', 'example.com/hold')
})
