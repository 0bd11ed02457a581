import { beforeAll, describe, expect, it } from 'vitest'
import { Engine } from '#hosts/worker/engine'
import { readCourse } from '../format/course'
import { checkWorkshop } from './check-workshop'
import type { Conclusion, WorkshopReport } from './report'
import { formatReport } from './report-text'

/** A page's first command is on line 2. */
type Pages = Record<string, readonly [Conclusion, ...commands: string[]]>

/** Plays the pages on minikube, in the order of their names. */
function check(pages: Pages): Promise<WorkshopReport> {
  const files = new Map(
    Object.entries(pages).map(([name, [, ...commands]]) => [
      `${name}.md`,
      new TextEncoder().encode(['```sh', ...commands, '```\n'].join('\n')),
    ]),
  )
  return checkWorkshop(readCourse({ name: 'course', files, warnings: [] }), {
    startCluster(spec, download) {
      const engine = new Engine({ spec, speed: 0, download, onFailure: expect.unreachable })
      return { lab: engine, transport: engine.transport, close: () => engine.close() }
    },
    download: (url) => expect.unreachable(url),
    onProgress() {},
  })
}

const pageOf = ({ pages }: WorkshopReport, name: string) =>
  pages.find(({ file }) => file === `${name}.md`)

const deploy = (name: string) => `kubectl create deploy ${name} --image nginx`
const expose = (name: string, type = 'LoadBalancer') =>
  `kubectl expose deploy web --name ${name} --port 80 --type ${type}`
const ingress = (name: string) =>
  `kubectl create ingress ${name} --class nginx --rule ${name}.test/=web:80`
const setType = (name: string, type: string) =>
  `kubectl patch svc ${name} -p '{"spec":{"type":"${type}"}}'`
const curlNodePort = (name: string) =>
  `curl $(minikube ip):$(kubectl get svc ${name} -o jsonpath='{.spec.ports[0].nodePort}')`

describe('a course that installs no controller and starts no tunnel', () => {
  const pages: Pages = {
    '0-app': ['works', deploy('web'), expose('web', 'ClusterIP')],
    ingress: ['look-at-it', 'kubectl get nodes', ingress('shop'), 'kubectl get ingress'],
    'ingress-deleted': ['look-at-it', ingress('gone'), 'kubectl delete ingress gone'],
    'ingress-bypassed': [
      'look-at-it',
      ingress('bypassed'),
      'minikube ssh curl $(kubectl get svc web -o jsonpath={.spec.clusterIP})',
    ],
    'ingress-with-remark': ['look-at-it', ingress('star').replace('/=', '/a*b=')],
    'scaled-to-zero': [
      'look-at-it',
      `${deploy('idle')} --replicas 0`,
      'kubectl expose deploy idle --port 80 --type LoadBalancer',
    ],
    'minikube-service': ['works', expose('opened'), 'minikube service opened'],
    'minikube-url': ['works', expose('printed'), 'minikube service printed --url'],
    'node-port': ['works', expose('called'), curlNodePort('called')],
    'from-pod': ['works', expose('inner'), 'kubectl exec deploy/web -- curl -s inner'],
    'port-forward': [
      'works',
      deploy('own'),
      'kubectl expose deploy own --port 80 --type LoadBalancer',
      'kubectl port-forward svc/own 8080:80',
    ],
    pending: ['look-at-it', expose('pending'), 'kubectl get svc pending', 'minikube service list'],
    'reached-before': [
      'look-at-it',
      expose('changed', 'NodePort'),
      curlNodePort('changed'),
      setType('changed', 'LoadBalancer'),
    ],
    'retyped-1': ['works', expose('retyped')],
    'retyped-2': ['works', setType('retyped', 'NodePort')],
    'visited-1': ['works', expose('visited')],
    'visited-2': ['works', curlNodePort('visited')],
  }
  let report: WorkshopReport
  beforeAll(async () => {
    report = await check(pages)
  })

  it.each(Object.entries(pages))('concludes the page %s', (name, [conclusion]) => {
    expect(pageOf(report, name)).toMatchObject({ conclusion })
  })

  it('concludes that although every command succeeds', () => {
    expect(report.commands.filter(({ verdict }) => verdict !== 'ok')).toEqual([])
  })

  it.each([
    ['ingress', /^ingress.md:3: Ingress shop .* no ingress controller.*addons enable ingress/],
    ['pending', /^pending.md:2: Service pending has no external address.*minikube tunnel/],
    ['ingress-with-remark', /^ingress-with-remark.md:2: Ingress star .* no ingress controller/],
    ['scaled-to-zero', /^scaled-to-zero.md:3: Service idle has no external address/],
    ['reached-before', /^reached-before.md:4: Service changed has no external address/],
  ])('names the line that made the object on %s', (name, reason) => {
    expect(pageOf(report, name)?.reason).toMatch(reason)
    expect(formatReport(report).split('\n')).toContainEqual(expect.stringMatching(reason))
  })
})

it('lets a later page resolve a remark, also with a tunnel that ends with that page', async () => {
  const pages: Pages = {
    '1-app': ['works', deploy('web'), expose('web'), ingress('shop')],
    '2-add-on': ['works', 'minikube addons enable ingress'],
    '3-tunnel': ['works', 'minikube tunnel', expose('second')],
    '4-after': ['works', 'kubectl get svc'],
  }
  const report = await check(pages)
  expect(report.pages).toMatchObject(
    Object.values(pages).map(([conclusion]) => ({ conclusion, unserved: [] })),
  )
})
