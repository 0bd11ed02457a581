import { describe, expect, it } from 'vitest'
import { onDisk } from '../../../../testing/fixtures/machine-disk'
import { cluster, execIn, pod, run } from '../../../../testing/fixtures/node-fixture'
import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { flagDefaults } from '../configuration'

const directory = 'etc/kubernetes/manifests'
const scheduler = `apiVersion: v1
kind: Pod
metadata:
  name: kube-scheduler
  namespace: kube-system
spec:
  hostNetwork: true
  containers:
  - name: kube-scheduler
    image: registry.k8s.io/kube-scheduler:v1.36.3
`
const web = (text: string) => `apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  terminationGracePeriodSeconds: 2
  containers:
  - name: c
    image: busybox:1.36
    command: [sh, -c, "echo ${text}; sleep 1d"]
`

/**
 * Returns a cluster fixture with helpers to write and remove the node's manifests and read its
 * journal.
 */
function node() {
  const fixture = cluster()
  const { api, machine } = fixture
  const path = (name: string) => `/${directory}/${name}`
  const write = (name: string, text: string) =>
    onDisk(api.sim, machine, (files) => files.write(path(name), text))
  const remove = (name: string) => onDisk(api.sim, machine, (files) => files.remove(path(name)))
  const journal = () =>
    api.sim
      .trace(0, Number.POSITIVE_INFINITY)
      .filter(({ kind }) => kind === 'program.output')
      .map(({ detail }) => detail)
      .join('\n')
  return { ...fixture, write, remove, journal }
}

describe('static pods', () => {
  it('run with or without an API server', () => {
    const { api, machine } = cluster({}, { [`${directory}/scheduler.yaml`]: scheduler })
    const where = { namespace: 'kube-system', name: 'kube-scheduler-worker-1' }
    const mirror = () => {
      const found = api.runTask(api.client.get<Pod>(PODS, where))
      return found.ok ? found.value : undefined
    }
    api.until(() => isReady(mirror()))
    const first = mirror()
    expect(first?.metadata.annotations).toMatchObject({ 'kubernetes.io/config.source': 'file' })
    expect(machine.process('kube-scheduler')?.status).toBe('running')
    api.sim.inject('test', () => machine.process('kube-scheduler')?.kill())
    api.until(() => mirror()?.status?.containerStatuses?.[0]?.restartCount === 1)
    api.runTask(api.client.delete(PODS, where))
    api.until(() => isReady(mirror()) && mirror()?.metadata.uid !== first?.metadata.uid)
    expect(machine.process('kube-scheduler')?.status).toBe('running')
    api.sim.inject('test', () => machine.powerOff('abrupt'))
    api.sim.inject('test', () => api.masters[0]?.powerOff('abrupt'))
    api.sim.inject('test', () => machine.powerOn())
    api.advance(seconds(10))
    expect(machine.process('kube-scheduler')?.status).toBe('running')
  })

  it('are created, replaced and deleted with their manifests', () => {
    const { api, write, remove, runtime } = node()
    const uid = () => pod(api, 'web-worker-1')?.metadata.annotations?.['kubernetes.io/config.hash']
    const logOf = () =>
      runtime()
        .pod(uid() ?? '')
        .containers.flatMap(({ id }) => runtime().logs(id) ?? [])
        .map(({ text }) => text)
    write('web.yaml', web('one'))
    api.until(() => isReady(pod(api, 'web-worker-1')), seconds(30))
    expect(logOf()).toEqual(['one'])
    const first = uid()
    write('web.yaml', web('two'))
    api.until(() => uid() !== first && isReady(pod(api, 'web-worker-1')), seconds(40))
    expect(logOf()).toEqual(['two'])
    expect(runtime().podUids()).toEqual([uid()])
    remove('web.yaml')
    api.until(() => pod(api, 'web-worker-1') === undefined, seconds(40))
    api.until(() => runtime().podUids().length === 0)
    write('web.yaml', web('two'))
    api.until(() => isReady(pod(api, 'web-worker-1')), seconds(40))
  })

  it('stop when their directory is moved away, and start when it is moved back', () => {
    const { api, machine, write } = node()
    const move = (from: string, to: string) =>
      onDisk(api.sim, machine, (files) => files.rename(from, to))
    write('web.yaml', web('one'))
    api.until(() => isReady(pod(api, 'web-worker-1')), seconds(30))
    api.advance(seconds(60))
    move(`/${directory}`, '/etc/off')
    api.until(() => pod(api, 'web-worker-1') === undefined, seconds(40))
    api.advance(seconds(60))
    move('/etc/off', `/${directory}`)
    api.until(() => isReady(pod(api, 'web-worker-1')), seconds(40))
  })

  it("are read from the staticPodPath in the kubelet's configuration", () => {
    const { api } = cluster(
      { configuration: { ...flagDefaults, staticPodPath: '/srv/pods' } },
      {
        'srv/pods/web.yaml': web('one'),
        [`${directory}/other.yaml`]: web('two').replace('name: web', 'name: other'),
      },
    )
    api.until(() => isReady(pod(api, 'web-worker-1')))
    api.advance(seconds(5))
    expect(pod(api, 'other-worker-1')).toBeUndefined()
  })

  it('can be created and edited from a shell on the node', () => {
    const fixture = cluster()
    const { api } = fixture
    const volumeMounts = [{ name: 'host', mountPath: '/host' }]
    const debug = { name: 'c', image: 'busybox:1.36', command: ['sleep', '1d'], volumeMounts }
    run(api, 'debug', {
      containers: [debug],
      volumes: [{ name: 'host', hostPath: { path: '/' } }],
    })
    api.until(() => isReady(pod(api, 'debug')))
    const chroot = (script: string, input?: string) =>
      execIn(fixture, 'debug', ['chroot', '/host', 'sh', '-c', script], input).shown
    chroot(`cat > /${directory}/web.yaml`, web('one'))
    api.until(() => isReady(pod(api, 'web-worker-1')), seconds(30))
    chroot(`sed -i s/kind:/kind/ /${directory}/web.yaml`)
    api.until(() => pod(api, 'web-worker-1') === undefined, seconds(40))
  })

  it.each([
    ['a: b: c', "couldn't parse as pod(yaml: mapping values are not allowed in this context)"],
    ['kind: Pod\napiVersion: v1\nmetadata: {name: a}\nspec: {}', 'spec.containers: Required value'],
    [
      web('x').replace('spec:', 'spec:\n  serviceAccountName: me'),
      'static pods may not reference serviceaccounts',
    ],
  ])('skip an invalid manifest and log the error: %s', (text, reason) => {
    const { api, write, journal } = node()
    write('broken.yaml', text)
    write('web.yaml', web('one'))
    api.until(() => isReady(pod(api, 'web-worker-1')), seconds(30))
    expect(journal()).toContain('"Could not process manifest file" err=')
    expect(journal()).toContain(reason)
    const listed = api.runTask(api.client.list<Pod>(PODS, { namespace: 'default' }))
    expect(listed.ok && listed.value.items.map((item) => item.metadata.name)).toEqual([
      'web-worker-1',
    ])
  })
})
