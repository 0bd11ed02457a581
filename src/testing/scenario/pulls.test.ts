import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { PODS } from '#engine/api/resources'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

function lab() {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  const user = typistAt(c)
  const onWorker = (line: string) => `ssh worker-1 '${line}'`
  return { c, user, onWorker, pull: (image: string) => onWorker(`sudo crictl pull ${image}`) }
}

describe('a failing registry', () => {
  it('stops only the containers that ask it, until it is up again', () => {
    const { c, user } = lab()
    const pod = (name: string) => c.get<Pod>(PODS, `default/${name}`)
    const names = ['always', 'cached', 'own']
    c.perform({ type: 'loadImage', image: 'my-app' })
    user.run('kubectl run always --image=nginx; kubectl run cached --image=nginx:1.27')
    user.run('kubectl run own --image=my-app')
    c.until('all are ready', () => names.every((name) => isReady(pod(name))))
    user.run('lab setRegistry --registry docker.io --state down')
    for (const name of names) c.perform({ type: 'crashContainer', pod: name })
    c.advance(seconds(40))
    expect(names.filter((name) => isReady(pod(name)))).toEqual(['cached', 'own'])
    expect(pod('always')?.status?.containerStatuses?.[0]?.state?.waiting?.message).toContain(
      'unexpected status from HEAD request to https://registry-1.docker.io/v2/library/nginx/manifests/latest: 503 Service Unavailable',
    )
    user.run('lab setRegistry --state up')
    expect(c.state.registries).toBeUndefined()
    c.until('it restarts', () => isReady(pod('always')))
  })

  it('can be all but one', () => {
    const { user, pull } = lab()
    user.run('lab setRegistry --state rate-limited')
    user.run('lab setRegistry --registry registry.k8s.io --state up')
    expect(user.runFailing(pull('redis'))).toMatch(/failed to copy: .* 429 .*toomanyrequests/s)
    expect(user.runFailing(pull('redis:0.0.404'))).toContain('not found')
    user.run(pull('registry.k8s.io/pause:3.9'))
  })
})

describe('a pull', () => {
  it("uses the node's /etc/hosts and name servers", () => {
    const { user, onWorker, pull } = lab()
    user.run(onWorker('echo "127.0.0.1 registry-1.docker.io" | sudo tee -a /etc/hosts'))
    expect(user.runFailing(pull('redis'))).toContain('127.0.0.1:443: connect: connection refused')
    user.run(onWorker('echo "nameserver 192.168.0.99" | sudo tee /etc/resolv.conf'))
    expect(user.runFailing(pull('registry.k8s.io/pause:3.9'))).toMatch(
      /lookup registry.k8s.io on 192.168.0.99:53: .* i\/o timeout/,
    )
    user.run(onWorker('echo "nameserver 8.8.8.8" | sudo tee -a /etc/resolv.conf'))
    user.run(pull('registry.k8s.io/pause:3.9'))
  })

  it('fails on an isolated node', () => {
    const { c, user, onWorker } = lab()
    user.run('kubectl run always --image=nginx; kubectl wait --for=condition=Ready pod/always')
    c.machine('worker-1').isolate()
    c.perform({ type: 'crashContainer', pod: 'always' })
    c.advance(seconds(30))
    expect(c.tryPerform({ type: 'crashContainer', pod: 'always' })).toMatch(/no running container/)
    c.machine('worker-1').reconnect()
    user.run(onWorker('sudo crictl pull nginx'))
  })
})
