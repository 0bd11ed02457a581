// The stage marks a failure where it begins.

import { expect, it } from 'vitest'
import { demoManifest } from '#teaching/lessons/demo/manifest'
import { renderPage, type TestPage } from '../../testing/page/page'
import { faultsOf } from './focus/machine-faults'

async function type(page: TestPage, line: string, wait = '12s'): Promise<void> {
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.advance(wait)
}

const oomManifest = `apiVersion: apps/v1
kind: Deployment
metadata: {name: greedy}
spec:
  selector: {matchLabels: {app: greedy}}
  template:
    metadata: {labels: {app: greedy}}
    spec:
      containers:
        - name: stress
          image: polinux/stress
          command: [stress, --vm, "1", --vm-bytes, 150M, --vm-hang, "1"]
          resources: {requests: {memory: 50Mi}, limits: {memory: 100Mi}}
`

async function openVisitedApp({ ingress = false } = {}): Promise<TestPage> {
  const page = await renderPage({ spec: { masters: 1, ingress } })
  await page.apply(demoManifest)
  await page.advance('30s')
  await page.click('visitors-toggle')
  return page
}

it('offers to move visitors whose node port, name or host is gone', async () => {
  const page = await openVisitedApp({ ingress: true })
  const expectMove = async (address: string) => {
    expect(page.text('visitors')).toContain('Address gone')
    await page.click(page.role('button', `Move to ${address}`))
    await page.advance('3s')
    expect(page.text('visitors')).toContain('All succeed')
    expect(page.session.lab.get()?.traffic).toHaveLength(1)
  }
  await type(page, 'kubectl delete service welcome')
  expect(page.text('visitors')).toMatch(/Address gone.*Stop/)
  expect(page.roles('button', /^Move to/)).toEqual([])
  await type(page, 'kubectl create configmap other', '40s')
  expect(page.text('result')).toContain(page.session.lab.get()?.report?.text)
  await type(page, 'kubectl expose deployment welcome')
  await expectMove('welcome.default')

  await type(page, 'kubectl delete service welcome; kubectl expose deployment welcome --name=shop')
  await type(page, 'kubectl create ingress shop --rule="a.example.com/*=shop:80"')
  await expectMove('a.example.com')
  await type(
    page,
    'kubectl get ingress shop -o yaml | sed s/a.example/b.example/ | kubectl replace -f -',
  )
  await expectMove('b.example.com')
  await type(page, 'kubectl scale deployment welcome --replicas=0')
  expect(page.text('visitors')).toContain('All fail')
})

it("tells a Service's missing port from an address that nothing has", async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const setPort = (port: number) =>
    type(
      page,
      `kubectl patch svc web --type=merge -p 'spec: {ports: [{port: ${port}, targetPort: 80}]}'`,
      '20s',
    )
  await type(page, 'kubectl create deploy web --image=nginx; kubectl expose deploy web --port=80')
  await page.click('visitors-toggle')
  await page.advance('3s')
  for (const port of [8080, 9090]) {
    await setPort(port)
    expect(page.text('visitors')).toContain('Port gone')
    expect(page.text('result')).toContain(`Service web has no port 80. It has ${port}.`)
  }
  expect(page.role('button', 'Move to web.default:9090')).toBeDefined()
  await type(page, 'kubectl delete service web')
  expect(page.text('visitors')).toContain('Address gone')
})

it("marks no pod on a healthy worker for another worker's slow links", async () => {
  const page = await openVisitedApp()
  const loop = 'while true; do wget -T 1 -qO- $WELCOME_SERVICE_HOST; sleep 0.2; done'
  const onWorker = `--overrides='{"spec":{"nodeName":"worker-2"}}'`
  await type(page, `kubectl run client --image=busybox ${onWorker} -- sh -c '${loop}'`)
  await type(page, 'lab slowLinks worker-2 --latency 800ms --loss-permille 300', '25s')
  const healthy = page.pods({ node: /[13]$/ }).map(({ dataset }) => `default/${dataset.name}`)
  const callers = page.session.lab
    .get()!
    .requests!.filter(({ slowMachine }) => slowMachine === 'worker-2')
    .map(({ route }) => route.caller)
  expect(new Set(callers)).toEqual(new Set(['internet', 'pod/default/client']))
  const edges = page.all('failure-mark').map(({ dataset }) => dataset.edge)
  expect(edges).toContain('visitors>machine:worker-2')
  expect(edges).toContain('pod:default/client>default/welcome')
  for (const pod of healthy) expect(edges.join()).not.toContain(pod)
})

it('marks an Ingress with a wrong port, and a pod whose lookup failed', async () => {
  const page = await openVisitedApp({ ingress: true })
  await type(page, 'kubectl create ingress shop --rule="shop.example.com/*=welcome:8080"')
  expect(page.text('gate')).toContain('8080')
  await type(page, 'kubectl run client --image=curlimages/curl --command -- sleep 600')
  await page.press('a', page.get('gate'))
  await type(page, 'kubectl exec client -- curl missing')
  expect(page.text('graph')).toContain('Name lookup failed')
  await type(page, 'kubectl exec client -- curl welcome')
  expect(page.text('graph')).not.toContain('Name lookup failed')
})

it("draws a removed worker's Node and its pod until the Node is deleted", async () => {
  const page = await openVisitedApp()
  await type(page, 'lab removeWorker worker-3', '1m')
  expect(page.text('orphan-node')).toMatch(/worker-3.*No machine.*NotReady/)
  expect(page.pods({ node: 'worker-3' }).map(({ dataset }) => dataset.look)).toEqual(['off'])
  await page.act(page.get('orphan-node'), 'Delete Node object')
  await page.until(() => expect(page.has('orphan-node')).toBe(false))
})

it('names the zone of a managed worker that is alone in it, and offers its outage', async () => {
  const zones = ['us-central1-a', 'us-central1-b', 'us-central1-c']
  const page = await renderPage({ spec: { provider: 'cloud', hosted: true, masters: 1, zones } })
  const [worker] = page.all('machine', { role: 'worker' })
  expect(worker?.title).toContain('Zone us-central1-a')
  await page.act(worker!, 'Power off zone us-central1-a')
  expect(worker?.dataset.power).toBe('off')
})

it('draws only the failing one of seven Services strongly', async () => {
  const page = await openVisitedApp()
  const weights = (name: string) =>
    new Set(page.all('wire', { service: `default/${name}` }).map(({ dataset }) => dataset.focus))
  expect(weights('welcome')).toEqual(new Set([undefined]))
  await type(page, 'for n in a b c d e f; do kubectl run $n --image=nginx --port=80 --expose; done')
  await type(page, 'kubectl set image pod/a a=nginx:no-such', '30s')
  expect(['a', 'b'].map(weights)).toEqual([new Set(['lit']), new Set(['faint'])])
})

it("keeps a crowded pod's status before its name, and shows memory where a pod was OOMKilled", async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 4 } })
  const create =
    'kubectl create deploy storefront --image=nginx:no-such --replicas=12 --dry-run=client -o yaml'
  await page.apply(oomManifest)
  await type(
    page,
    `${create} | kubectl set resources --local -f - --requests=cpu=200m -o yaml | kubectl apply -f -`,
    '1m',
  )
  const [broken, killed] = [true, false].map((isBroken) =>
    page.pods().find(({ dataset }) => dataset.name!.startsWith('storefront') === isBroken),
  )
  expect(broken!.textContent).toContain(broken!.dataset.word)
  expect(broken!.title).toContain(broken!.dataset.name)
  const meters = page.within(page.machine(killed!.dataset.node!)).all('meter')
  expect(meters[0]!.dataset.meter).toContain('memory')
})

it('marks a Ready worker whose pods lose their traffic, and never calls it healthy', async () => {
  const page = await renderPage({ spec: { masters: 1, provider: 'cloud' } })
  const forwarding = (value: number) => `ssh worker-1 sudo sysctl -w net.ipv4.ip_forward=${value}`
  const faulty = () => Object.keys(faultsOf(page.session).get())
  await type(page, 'kubectl create deployment web --image=nginx --replicas=3')
  await type(page, `lab setCloudApi failing; lab deleteRoute worker-2; ${forwarding(0)}`)
  expect(page.machine('worker-1').textContent).toContain('no IP forwarding')
  expect(page.machine('worker-2').textContent).toContain('no route')
  expect(faulty()).toEqual(['worker-1', 'worker-2'])
  await type(page, `lab setCloudApi ok; ${forwarding(1)}`, '20s')
  expect(page.machine('worker-2').textContent).not.toContain('no route')
  expect(faulty()).toEqual([])
})
