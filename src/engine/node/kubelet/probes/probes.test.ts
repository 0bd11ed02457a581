import { beforeAll, describe, expect, it } from 'vitest'
import { cluster, events, pod, run, shell, state } from '../../../../testing/fixtures/node-fixture'
import type { Probe } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'

const { api } = cluster()

const site = `server {
  listen 80;
  location = /ok { return 200 "$http_accept"; }
  location = /gone { return 404; }
  location = /to-ok { return 302 /ok; }
  location = /to-gone { return 302 /gone; }
  location = /away { return 302 http://login.example/; }
  location = /loop { return 302 /loop; }
}`
const nginx = {
  name: 'c',
  image: 'nginx',
  env: [
    { name: 'WORD', value: 'hi' },
    { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
  ],
  command: [
    'sh',
    '-c',
    `echo '${site}' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`,
  ],
}
const get = (path: string, more: object = {}): Probe => ({ httpGet: { path, port: 80, ...more } })

const probes: readonly [name: string, probe: Probe, isReady: boolean, event?: RegExp][] = [
  ['redirect', get('/to-ok'), true],
  ['redirect-to-error', get('/to-gone'), false, /failed with statuscode: 404$/],
  ['redirect-away', get('/away'), true, /^ProbeWarning: Readiness probe warning: Probe terminated/],
  ['redirect-loop', get('/loop'), false, /\/loop": stopped after 10 redirects$/],
  ['https', get('/ok', { scheme: 'HTTPS' }), false, /server gave HTTP response to HTTPS client$/],
  [
    'loopback',
    get('/ok', { host: 'localhost' }),
    false,
    /127.0.0.1:80: connect: connection refused$/,
  ],
  ['service-name', get('/ok', { host: 'web' }), false, /lookup web: no such host$/],
  [
    'variables',
    { exec: { command: ['sh', '-c', "echo '$(WORD),$(POD),$(OTHER),$$(WORD)'; false"] } },
    false,
    /failed: hi,,\$\(OTHER\),\$\(WORD\)/,
  ],
  ['tcp', { tcpSocket: { port: 80 } }, true],
  ['tcp-host', { tcpSocket: { port: 80, host: '10.0.2.1' } }, false, /10.0.2.1:80: connect: conn/],
]

describe('a readiness probe', () => {
  beforeAll(() => {
    for (const [name, probe] of probes) {
      const readinessProbe = { ...probe, initialDelaySeconds: 2 }
      run(api, name, { containers: [{ ...nginx, readinessProbe }] })
    }
    api.advance(seconds(15))
  })

  it.each(probes)('%s', (name, _, expected, event = /^Started/) => {
    expect(events(api, name)).toContainEqual(expect.stringMatching(event))
    expect(isReady(pod(api, name))).toBe(expected)
  })

  it('reaches a hostNetwork pod on the loopback', () => {
    const readinessProbe = get('/', { port: 8443, host: '127.0.0.1' })
    const ports = [{ containerPort: 8443 }]
    const container = { name: 'c', image: 'quay.io/acme/hook:1', ports, readinessProbe }
    run(api, 'guessed', { hostNetwork: true, containers: [container] })
    api.advance(seconds(20))
    expect(isReady(pod(api, 'guessed'))).toBe(true)
  })
})

describe('a container that the kubelet kills', () => {
  const setImage = (name: string, list: string, image: string) => {
    const body = [{ op: 'replace', path: `/spec/${list}/0/image`, value: image }]
    const path = `/api/v1/namespaces/default/${PODS.resource}/${name}`
    const contentType = 'application/json-patch+json'
    api.runTask(api.client.send({ method: 'PATCH', path, contentType, body }))
  }

  it.each(['Never', 'OnFailure', 'Always'])('restarts with a new image under %s', (policy) => {
    const name = policy.toLowerCase()
    run(api, name, { restartPolicy: policy, containers: [{ name: 'c', image: 'httpd:2.4' }] })
    api.until(() => isReady(pod(api, name)))
    setImage(name, 'containers', 'httpd:2.4-alpine')
    api.advance(seconds(10))
    expect(state(api, name)).toMatchObject({ restartCount: 1, ready: true })
  })

  it('restarts after a failed probe under OnFailure, although it exits with 0', () => {
    const livenessProbe = { ...get('/nothing'), initialDelaySeconds: 15, failureThreshold: 1 }
    const containers = [{ name: 'c', image: 'nginx', livenessProbe }]
    run(api, 'unhealthy', { restartPolicy: 'OnFailure', containers })
    api.advance(seconds(45))
    const lastState = { terminated: { exitCode: 0 } }
    expect(state(api, 'unhealthy')).toMatchObject({ restartCount: 2, ready: true, lastState })
  })

  it('is not a running init container whose image changes', () => {
    const initContainers = shell('sleep 99', { name: 'init' }).containers
    run(api, 'init', { initContainers, ...shell('sleep 99') })
    api.advance(seconds(5))
    setImage('init', 'initContainers', 'busybox:1.37')
    api.advance(seconds(5))
    expect(events(api, 'init')).not.toContainEqual(expect.stringMatching(/^Killing/))
  })

  it('leaves its back-off when its image is corrected', () => {
    run(api, 'crashing', { containers: [{ name: 'c', image: 'busybox' }] })
    api.until(() => state(api, 'crashing')?.restartCount === 3)
    api.advance(seconds(3))
    setImage('crashing', 'containers', 'nginx')
    api.advance(seconds(5))
    expect(isReady(pod(api, 'crashing'))).toBe(true)
  })
})
