import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { Metrics } from '#engine/add-ons/coredns/metrics'
import { Nginx } from '#engine/add-ons/ingress/nginx/nginx'
import { isReady } from '#engine/api/machinery/conditions'
import { PODS } from '#engine/api/resources'
import { seconds } from '#engine/sim/time'
import { Exchange } from '#engine/userland/images/nginx/exchange'
import { Server } from '#engine/userland/images/servers/server'
import { Accounts } from '#engine/userland/shell/accounts'
import { workstationAt } from '../workstation/workstation'
import { Scenario } from './scenario'

const message = /kubarium: \S+ crashed because of a bug in Kubarium's .*: TypeError: injected/

function bug(): never {
  throw new TypeError('injected')
}

afterEach(() => {
  vi.restoreAllMocks()
})

describe('an exception in a simulated program', () => {
  let c: Scenario
  const run = (line: string) => workstationAt(c).type(line)

  beforeAll(() => {
    c = new Scenario({ masters: 1, workers: 1, ingress: true }, { catchesProgramErrors: true })
    c.boot()
    run('kubectl run web --image=nginx --port=80 --expose')
    run('kubectl run client --image=nicolaka/netshoot -- sleep 99999')
    c.until('the pods are ready', () => c.list(PODS, 'default').every(isReady))
  })

  function expectCrash(namespace: string, prefix: string): void {
    c.advance(seconds(2))
    vi.restoreAllMocks()
    const crashed = () => {
      const pods = c
        .list(PODS, namespace)
        .filter(({ metadata }) => metadata.name.startsWith(prefix))
      return pods.find(({ status }) => status.containerStatuses?.[0]?.lastState?.terminated)
    }
    c.until(
      'the container has restarted',
      () => crashed()?.status.containerStatuses?.[0]?.ready === true,
    )
    const pod = crashed()
    expect(pod?.status.containerStatuses?.[0]?.lastState?.terminated).toMatchObject({
      exitCode: 139,
      message: expect.stringMatching(message),
    })
    expect(run(`kubectl -n ${namespace} logs -p ${pod?.metadata.name}`).stdout).toMatch(message)
  }

  it('crashes the container whose main process threw it', () => {
    vi.spyOn(Server.prototype, 'listen').mockImplementation(bug)
    run('kubectl run cache --image=memcached --command -- memcached')
    c.until('it has crashed', () => run('kubectl logs cache').stdout.includes('kubarium'))
    expectCrash('default', 'cache')
  })

  it('crashes the container whose request handler threw it', () => {
    vi.spyOn(Exchange.prototype, 'setting').mockImplementation(bug)
    expect(c.request('outside', 'http://web').body).toMatch(message)
    expectCrash('default', 'web')
  })

  it('crashes CoreDNS', () => {
    vi.spyOn(Metrics.prototype, 'count').mockImplementationOnce(bug)
    run('kubectl exec client -- dig web.default.svc.cluster.local')
    expectCrash('kube-system', 'coredns')
  })

  it('crashes the ingress controller whose task threw it', () => {
    vi.spyOn(Nginx.prototype, 'handle').mockImplementationOnce(function (this: Nginx, visit) {
      return this.handle({
        ...visit,
        get isSecure() {
          return bug()
        },
      })
    })
    c.request('outside', `http://${c.list(PODS, 'ingress-nginx')[0]?.status.podIP}/`)
    expectCrash('ingress-nginx', 'ingress-nginx-controller')
  })

  it.each(['id root', 'kubectl exec client -- id root', 'ssh worker-1 id root'])(
    'crashes only the process of %s',
    (line) => {
      vi.spyOn(Accounts.prototype, 'userNamed').mockImplementation(bug)
      const { stdout, stderr } = run(`${line}; echo $?`)
      expect(stderr).toMatch(message)
      expect(stdout).toBe('139\n')
      expect(c.get(PODS, 'default/client')?.status.containerStatuses?.[0]?.restartCount).toBe(0)
    },
  )
})

it('without catchesProgramErrors, an exception in a process or a request handler propagates', () => {
  const c = new Scenario({ masters: 1, workers: 1 })
  c.boot()
  const { type } = workstationAt(c)
  type('kubectl run web --image=nginx --port=80 --expose')
  c.advance(seconds(20))
  vi.spyOn(Exchange.prototype, 'setting').mockImplementation(bug)
  expect(() => c.request('outside', 'http://web')).toThrow('injected')
  vi.spyOn(Accounts.prototype, 'userNamed').mockImplementation(bug)
  expect(() => type('id root')).toThrow('injected')
})
