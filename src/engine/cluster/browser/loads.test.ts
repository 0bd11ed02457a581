import { beforeAll, beforeEach, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { alarmTexts } from '../../lab/diagnosis/alarms'
import { seconds } from '../../sim/time'
import type { EndedVisit } from '../traffic/traffic-generator'

const lab = scenario({ masters: 1, workers: 2 })
const visits: EndedVisit[] = []
const run = (line: string) => workstationAt(lab).type(line).stdout
const alarms = () => alarmTexts(lab.cluster.recentDiagnosis.entries, lab.now)
const report = () => lab.cluster.results.report(lab.cluster.diagnose())

function open(url: string): void {
  lab.perform({ type: 'openPage', url })
  lab.until('the page has loaded', () => !lab.cluster.laptop.browser.isLoading)
}

function keepReloading(url: string): void {
  open(url)
  lab.perform({ type: 'pressBrowser', button: 'keepReloading' })
  lab.advance(seconds(2))
}

beforeAll(() => {
  lab.boot()
  report()
  lab.cluster.visitListeners.add((visit) => void visits.push(visit))
  run('kubectl create deploy web --image=nginx --replicas=2; kubectl rollout status deploy/web')
  run('kubectl create service nodeport web --tcp=80 --node-port=30080')
})
beforeEach(() => {
  lab.perform({ type: 'pressBrowser', button: 'close' })
  lab.advance(seconds(15))
  visits.length = 0
})

it('blames a port-forward that ended with its pod, until another runs', () => {
  const forward = 'kubectl port-forward svc/web 8080:80 & sleep 1'
  run(forward)
  keepReloading('localhost:8080')
  const pod = lab.state.browser?.loads[0]?.responder?.pod
  expect(lab.state.portForwards).toMatchObject([{ localPort: 8080, pod }])
  run(`kubectl delete pod ${pod?.split('/')[1]}`)
  for (const time of [5, 60]) {
    lab.advance(seconds(time))
    expect(alarms()).toEqual(['Your port-forward ended with its pod.'])
    expect(report()).toMatchObject({ tone: 'good', text: expect.stringMatching(/^Healed/) })
  }
  expect(visits.filter(({ failure }) => failure)).toEqual([])
  expect(lab.state.portForwards).toBeUndefined()
  run(forward)
  expect(alarms()).toEqual([])
})

it('blames no pod for a wrong port, or for a forward that the user stopped', () => {
  run('kubectl port-forward deploy/web 8081:81 & sleep 1')
  open('localhost:8081')
  expect(alarms()).toEqual([expect.stringContaining('nothing listened on port 81')])
  lab.advance(seconds(11))
  expect(alarms()).toEqual([])
  run('kubectl port-forward deploy/web 8081:80 & sleep 1; kill $!')
  open('localhost:8081')
  expect([alarms(), visits.at(-1)?.failure?.status]).toEqual([[], 0])
})

it("doesn't count a mistyped address", () => {
  for (const url of ['two words', 'no-such-host']) open(url)
  expect(visits).toEqual([])
})

it('is not green while loads get an error page', () => {
  run('kubectl scale deploy web --replicas=3')
  keepReloading('worker-2:30080/missing')
  lab.advance(seconds(15))
  expect(report()).toMatchObject({
    tone: 'warn',
    problem: { detail: expect.stringContaining('404') },
  })
})

it("counts an outage's failed loads in its result, and keeps them in the browser", () => {
  keepReloading('worker-2:30080')
  lab.perform({ type: 'powerOff', machine: 'worker-1', how: 'abrupt' })
  lab.advance(seconds(400))
  const count = visits.filter(({ failure }) => failure).length
  expect(count).toBeGreaterThan(0)
  expect(lab.state.browser?.failures?.count).toBe(count)
  expect(report()?.failedVisits).toBe(count)
  expect(run('lab result')).toContain('loads failed')
})

it("says why a pod's address doesn't load, until another page is opened", () => {
  const address = run("kubectl get pod -o jsonpath='{.items[0].status.podIP}'")
  lab.perform({ type: 'openPage', url: address })
  lab.advance(seconds(1))
  expect(report()?.stoppedAddress).toBe(address)
  open('worker-2:30080')
  expect(report()?.stoppedAddress).toBeUndefined()
})
