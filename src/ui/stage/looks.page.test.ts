// Each state that a course teaches has its look on the stage.

import { expect, it } from 'vitest'
import { renderPage, type TestPage } from '../../testing/page/page'
import { setExercise } from '../session/teaching/spoilers'
import { requestCounts } from './requests/flow-context'

async function type(page: TestPage, line: string, wait = '15s'): Promise<void> {
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.advance(wait)
}

const deployment = (name: string, replicas: number, container = '') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers: [{name: web, image: "nginx:1.27", ${container}}]
`
const apply = (page: TestPage, manifest: string, wait = '30s') =>
  type(page, `kubectl apply -f - <<EOF\n${manifest}EOF`, wait)
const open = (spec = {}) => renderPage({ spec: { masters: 1, workers: 2, ...spec } })
const dataOf = (page: TestPage, field: string) => page.pods().map(({ dataset }) => dataset[field])
const cubeIn = (pod: HTMLElement) => pod.querySelector<SVGElement>('.cube')?.dataset.cube
const textsIn = (element: HTMLElement, testId: string) =>
  [...element.querySelectorAll(`[data-testid="${testId}"]`)].map(({ textContent }) => textContent)

it('keeps the solid cube of a lost pod that still runs, but not of one whose machine is off', async () => {
  const page = await open()
  await apply(page, deployment('web', 2))
  const lost = () => page.pods({ node: 'worker-2' })[0]!
  await type(page, 'ssh worker-2 sudo systemctl stop kubelet', '70s')
  expect(lost().dataset).toMatchObject({ look: 'still-runs', state: 'unknown' })
  expect(cubeIn(lost())).toBe('ready')
  expect(lost().textContent).toContain('still runs')

  setExercise(page.session.page, 0)
  await page.wait()
  expect(lost().dataset.look).toBe('unknown')
  expect(lost().outerHTML).not.toMatch(/still runs/i)
  setExercise(page.session.page, undefined)

  await page.advance('6m')
  expect(lost().dataset).toMatchObject({ look: 'still-runs', state: 'terminating' })
  await page.command({ type: 'powerOff', machine: 'worker-2' })
  await page.advance('1s')
  expect(lost().dataset.look).toBe('off')
  expect(cubeIn(lost())).toBe('lost')
})

it('marks a failing probe, an old value and a refused eviction while they last', async () => {
  const page = await open({ workers: 1 })
  await type(page, 'kubectl create configmap colors --from-literal=COLOR=red', '1s')
  const probe = 'livenessProbe: {exec: {command: [sh, -c, "test ! -e /sick"]}, failureThreshold: 9}'
  await apply(page, deployment('web', 1, `envFrom: [{configMapRef: {name: colors}}], ${probe}`))
  const expectWarning = async (line: string, warning: string | undefined, wait?: string) => {
    await type(page, line, wait)
    expect(dataOf(page, 'warning'), line).toEqual([warning])
  }
  const setColor = (color: string) => `kubectl patch cm colors -p '{"data":{"COLOR":"${color}"}}'`
  await expectWarning('kubectl label configmap colors team=a', undefined)
  await expectWarning(setColor('blue'), 'old-value')
  await expectWarning(setColor('red'), undefined)
  await expectWarning(setColor('blue'), 'old-value')
  await expectWarning('ssh worker-1 sudo systemctl restart kubelet', 'old-value')
  await expectWarning(`kubectl exec deploy/web -- sh -c 'kill 1'`, undefined)

  await expectWarning('kubectl exec deploy/web -- touch /sick', 'probe')
  expect(page.pods()[0]!.title).toMatch(/liveness probe has failed \d times? in a row/)
  setExercise(page.session.page, 0)
  await page.wait()
  expect(dataOf(page, 'warning')).toEqual([undefined])
  setExercise(page.session.page, undefined)
  await expectWarning('kubectl exec deploy/web -- rm /sick', undefined)

  await type(page, 'kubectl create pdb web --selector=app=web --min-available=1')
  await expectWarning('kubectl cordon worker-1', undefined)
  const drain = 'kubectl drain worker-1 --ignore-daemonsets --pod-selector=app=web --timeout=8s'
  await expectWarning(drain, 'budget', '1s')
  await expectWarning('true', undefined, '20s')
})

it('names a cordon and the strongest taint, and keeps the others in the tooltip', async () => {
  const page = await open()
  await type(
    page,
    'kubectl cordon worker-1; kubectl taint node worker-2 a=b:NoSchedule a=b:NoExecute',
  )
  expect(textsIn(page.machine('worker-1'), 'barrier')).toEqual(['Ready, but gets no new pods'])
  expect(page.text('machine', { name: 'worker-1' })).toContain('Cordoned')
  expect(page.text('machine', { name: 'worker-2' })).toMatch(/Tainted.*a=b:NoExecute \+1/)
  expect(page.machine('worker-2').title).toContain('Taint a=b:NoSchedule')
  await type(page, 'kubectl uncordon worker-1')
  expect(textsIn(page.machine('worker-1'), 'barrier')).toEqual([])
})

it('fills a bar with requests, and says Pending on the pod that has no room', async () => {
  const page = await open({ workers: 1 })
  const bar = () =>
    page.machine('worker-1').querySelector<HTMLElement>('[data-testid="request-bar"]')
  expect(bar()).toBeNull()
  await apply(page, deployment('web', 1, 'resources: {requests: {cpu: 1}}'))
  expect(bar()?.dataset.full).toBe('false')
  await type(page, 'kubectl scale deployment web --replicas=4')
  const [hue] = dataOf(page, 'hue')
  expect(bar()?.querySelectorAll(`[data-hue="${hue}"]`)).toHaveLength(3)
  expect(page.text('machine', { name: 'worker-1' })).toContain('full')
  expect(page.pods({ state: 'unscheduled' })[0]?.textContent).toContain('Pending')
  setExercise(page.session.page, 0)
  await page.wait()
  expect(page.text('machine', { name: 'worker-1' })).not.toContain('full')
})

it('pales old pods, keeps both ReplicaSets after a rollback, and changes the color only of pods that lose their owner', async () => {
  const page = await open()
  await apply(page, deployment('web', 2))
  const hues = dataOf(page, 'hue')
  await type(page, 'kubectl set image deployment/web web=nginx:none')
  expect(page.pods({ ready: 'true' }).map(cubeIn)).toEqual(['old', 'old'])
  await type(page, 'kubectl rollout undo deployment/web')
  expect(page.pods().map(cubeIn)).toEqual(['ready', 'ready'])
  expect(page.texts('workload', { kind: 'ReplicaSet' })).toEqual(['rev 2', 'rev 3'])
  await type(page, 'kubectl delete deployment web --cascade=orphan')
  expect(dataOf(page, 'hue')).toEqual(hues)
  await type(page, 'kubectl delete rs --all --cascade=orphan; kubectl run solo --image=nginx:1.27')
  expect(page.pods().filter((pod) => pod.textContent.includes('no owner'))).toHaveLength(3)
  expect(new Set([...dataOf(page, 'hue'), ...hues]).size).toBe(2)
})

it('says on the card why pods are Pending while no scheduler runs', async () => {
  const page = await open()
  await apply(page, deployment('web', 1))
  await type(
    page,
    'ssh master-1 sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /root',
    '40s',
  )
  await type(page, 'kubectl scale deployment web --replicas=3')
  expect(page.text('workload-note')).toContain('no scheduler')
  expect(page.get('waiting').dataset.count).toBe('2')
})

it("keeps a lone workload's sockets and buttons beside a Namespace and a quota", async () => {
  const page = await open()
  await type(
    page,
    'kubectl create ns team-blue; kubectl -n team-blue create quota small --hard=pods=3',
  )
  await type(
    page,
    'kubectl -n team-blue create deployment storefront --image=nginx:1.27 --replicas=5',
  )
  expect(page.all('socket', { state: 'empty' })).toHaveLength(2)
  await page.user.hover(page.get('deployment'))
  await page.until(() => expect(page.roles('button', /^Scale storefront/)).toHaveLength(2))
})

it('moves visitors from inside to the Ingress once it has an address, and visits each path', async () => {
  const page = await open({ ingress: true })
  for (const name of ['apple', 'banana']) {
    await apply(page, deployment(name, 1))
    await type(page, `kubectl expose deployment ${name} --port=80`)
  }
  await page.click('visitors-toggle')
  await page.advance('5s')
  const stream = () => page.session.lab.get()?.traffic?.[0]
  expect(stream()?.from).toBe('outside')
  await type(
    page,
    'kubectl create ingress fruit --rule="/apple*=apple:80" --rule="/banana*=banana:80"',
  )
  await page.until(() => expect(stream()?.from).toBe('internet'), { every: '10s', within: '3m' })
  expect([stream()?.url, ...(stream()?.otherUrls ?? [])].join()).toMatch(/\/apple,.*\/banana$/)
  expect(
    page
      .all('wire', { kind: 'gate' })
      .map((wire) => wire.textContent)
      .join(),
  ).toMatch(/\/apple.*\/banana/)
})

async function openVisitedFromInside() {
  const page = await open({ ingress: true })
  await apply(page, deployment('web', 1))
  await type(page, 'kubectl expose deployment web --port=80')
  await page.click('visitors-toggle')
  return page
}
const addNodePort = 'kubectl expose deployment web --name=public --port=80 --type=NodePort'

it('moves visitors from inside to a node port, and on to a broken Ingress', async () => {
  const page = await openVisitedFromInside()
  await type(page, addNodePort)
  await page.click('visitors-open')
  await page.until(() => expect(page.text('visitors')).toMatch(/^Visitors.*All succeed.*:3\d{4}/))
  await type(page, 'kubectl create ingress web --rule="a.example.com/*=public:30080"')
  const failing = /All fail.*a\.example\.com/
  await page.until(() => expect(page.text('visitors')).toMatch(failing), { every: '10s' })
})

it("leaves visitors at the user's address, and draws no curl from their card", async () => {
  const page = await openVisitedFromInside()
  await page.act(page.get('service', { name: 'web' }), 'Keep sending from inside')
  await type(page, addNodePort)
  await page.advance('5s')
  const nodePort = page.session.cluster.services.get('default/public')?.spec.ports?.[0]?.nodePort
  await type(page, `curl worker-1:${nodePort}`, '1s')
  expect(page.text('visitors')).toContain('From inside')
  const routes = page.session.lab.get()?.requests?.map(({ route }) => route)
  expect(routes).toContainEqual(expect.objectContaining({ caller: 'internet' }))
  const counts = requestCounts(page.session).get()
  expect(counts.filter(({ route }) => route.caller === 'internet')).toEqual([])
})
