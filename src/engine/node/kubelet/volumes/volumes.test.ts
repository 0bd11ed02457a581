import { describe, expect, it } from 'vitest'
import type { ApiFixture } from '../../../../testing/fixtures/api-fixture'
import { cluster, logOf, pod, run, state } from '../../../../testing/fixtures/node-fixture'
import type { ConfigMap, Secret } from '../../../api/generated/core-v1'
import type { ResourceRef } from '../../../api/object'
import { CONFIGMAPS, PODS, SECRETS } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'
import type { FileTree } from '../../../userland/files/tree'
import type { Containerd } from '../../runtime/containerd'

function put(api: ApiFixture, ref: ResourceRef<ConfigMap | Secret>, data: object): void {
  const where = { namespace: 'default', name: 'it' }
  const old = api.runTask(api.client.get(ref, where))
  const metadata = old.ok ? old.value.metadata : where
  const request = old.ok
    ? api.client.update(ref, { ...old.value, ...data } as ConfigMap)
    : api.client.create(ref, { metadata, ...data })
  const result = api.runTask(request)
  if (!result.ok) throw new Error(result.error.message)
}

it('projects downward API fields and binary data into files', () => {
  const { api, runtime } = cluster()
  put(api, CONFIGMAPS, { binaryData: { raw: 'aGk=' } })
  const items = [
    { path: 'notes', fieldRef: { fieldPath: 'metadata.annotations' } },
    { path: 'name', fieldRef: { fieldPath: 'metadata.name' } },
    { path: 'cpu', resourceFieldRef: { containerName: 'c', resource: 'limits.cpu' } },
  ]
  const sources = [{ downwardAPI: { items } }, { configMap: { name: 'it' } }]
  const script = 'while true; do echo $(cat /v/name /v/cpu /v/raw /v/notes); sleep 5; done'
  const volumeMounts = [{ name: 'v', mountPath: '/v' }]
  const container = { name: 'c', image: 'busybox', command: ['sh', '-c', script], volumeMounts }
  run(api, 'it', { volumes: [{ name: 'v', projected: { sources } }], containers: [container] })
  api.advance(seconds(10))
  const last = () =>
    logOf(runtime(), pod(api, 'it')?.metadata.uid ?? '')
      .split('\n')
      .at(-1)
  expect(last()).toBe('it4hi')
  const note = { metadata: { annotations: { b: '2', a: 'one' } } }
  const where = { namespace: 'default', name: 'it' }
  api.runTask(api.client.patch(PODS, where, 'strategic-merge', note))
  api.advance(seconds(100))
  expect(last()).toBe('it4hia="one" b="2"')
})

describe('the files of a ConfigMap or Secret volume', () => {
  it.each([
    [CONFIGMAPS, { configMap: { name: 'it' } }, (text: string) => ({ data: { mood: text } })],
    [
      SECRETS,
      { projected: { sources: [{ secret: { name: 'it' } }] } },
      (text: string) => ({ stringData: { mood: text } }),
    ],
  ])('are updated within one sync period, except through a subPath: $kind', (ref, source, data) => {
    const { api, runtime } = cluster()
    put(api, ref, data('calm'))
    const script = 'while true; do echo $(cat /v/mood) $(cat /one); sleep 5; done'
    const volumeMounts = [
      { name: 'v', mountPath: '/v' },
      { name: 'v', mountPath: '/one', subPath: 'mood' },
    ]
    const container = { name: 'c', image: 'busybox', command: ['sh', '-c', script], volumeMounts }
    run(api, 'it', { volumes: [{ name: 'v', ...source }], containers: [container] })
    api.until(() => state(api, 'it')?.ready === true)
    api.advance(seconds(10))
    const log = () => logOf(runtime(), pod(api, 'it')?.metadata.uid ?? '').split('\n')
    expect(log().at(-1)).toBe('calm calm')
    put(api, ref, data('merry'))
    api.advance(seconds(100))
    expect(log().at(-1)).toBe('merry calm')
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'it' }))
    api.until(() => pod(api, 'it') === undefined)
  })
})

it("mounts the service account's files, and renews the token before it expires", () => {
  const { api, runtime } = cluster({ rootCa: 'the certificate' })
  const directory = '/var/run/secrets/kubernetes.io/serviceaccount'
  const script = `ls ${directory}; echo $(cat ${directory}/ca.crt); while true; do echo $(cat ${directory}/token); sleep 60; done`
  const command = ['sh', '-c', script]
  run(api, 'it', { containers: [{ name: 'c', image: 'busybox', command }] })
  api.advance(minutes(1))
  const log = () => logOf(runtime(), pod(api, 'it')?.metadata.uid ?? '').split('\n')
  expect(log().slice(0, 4)).toEqual(['ca.crt', 'namespace', 'token', 'the certificate'])
  const first = log()[4] ?? ''
  const review = { spec: { token: first } }
  const path = '/apis/authentication.k8s.io/v1/tokenreviews'
  const response = api.runTask(api.client.send({ method: 'POST', path, body: review }))
  const user = { username: 'system:serviceaccount:default:default' }
  expect(response.body).toMatchObject({ status: { authenticated: true, user } })
  api.advance(minutes(46))
  expect(log().at(-1)).toBe(first)
  api.advance(minutes(5))
  expect(log().at(-1)).not.toBe(first)
})

describe('emptyDir and hostPath volumes', () => {
  const podLog = (api: ApiFixture, runtime: () => Containerd, name: string) =>
    logOf(runtime(), pod(api, name)?.metadata.uid ?? '')
  const box = (name: string, script: string, mount: object) => ({
    name,
    image: 'busybox',
    command: ['sh', '-c', script],
    volumeMounts: [{ name: 'v', ...mount }],
  })

  it("share an emptyDir between a pod's containers, and remove it with the pod", () => {
    const { api, machine, runtime } = cluster()
    const env = [{ name: 'WHO', value: 'me' }]
    const containers = [
      box('writer', 'mkdir -p /out/a; echo hi > /out/a/b; echo no > /mine; sleep 999', {
        mountPath: '/out/',
      }),
      box('reader', 'sleep 5; echo $(cat /in/b /mine); ls /in; sleep 999', {
        mountPath: '/in',
        subPath: 'a',
      }),
      { ...box('expr', 'sleep 5; echo x > /e/f; sleep 9', { mountPath: '/e' }), env },
    ]
    Object.assign(containers[2]?.volumeMounts[0] ?? {}, { subPathExpr: 'a/$(WHO)' })
    run(api, 'it', { volumes: [{ name: 'v', emptyDir: {} }], containers })
    api.advance(seconds(20))
    const log = podLog(api, runtime, 'it')
    expect(log).toContain("cat: can't open '/mine': No such file or directory")
    expect(log).toMatch(/^hi$/m)
    const files = () => {
      const tree = machine.disk.read('/')?.[0] as FileTree
      const directory = tree.node(['var', 'lib', 'kubelet', 'pods'])
      return directory?.type === 'folder' ? [...directory.entries.keys()] : []
    }
    expect(files()).toEqual([pod(api, 'it')?.metadata.uid])
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'it' }))
    api.advance(seconds(40))
    expect(files()).toEqual([])
  })

  it.each([
    ['$(MISSING)', 'missing value for "MISSING"'],
    ['$(ROOT)', 'error SubPath `/etc` must not be an absolute path'],
    ['a/$(UP)', "unable to provision SubPath `a/..`: must not contain '..'"],
  ])('reject the subPathExpr %s', (subPathExpr, message) => {
    const { api } = cluster()
    const env = Object.entries({ ROOT: '/etc', UP: '..' }).map(([name, value]) => ({ name, value }))
    const container = { ...box('c', 'true', { mountPath: '/v', subPathExpr }), env }
    run(api, 'it', { volumes: [{ name: 'v', emptyDir: {} }], containers: [container] })
    api.advance(seconds(5))
    const waiting = { reason: 'CreateContainerConfigError', message }
    expect(state(api, 'it')?.state).toEqual({ waiting })
  })

  it("hide the image's files under the mount point", () => {
    const { api, runtime } = cluster()
    const mount = { mountPath: '/usr/share/nginx/html' }
    const web = { ...box('web', '', mount), image: 'nginx', command: undefined }
    const writer = box('writer', 'sleep 20; echo new > /out/index.html', { mountPath: '/out' })
    run(api, 'it', { volumes: [{ name: 'v', emptyDir: {} }], containers: [web, writer] })
    const page = () => {
      const [sandbox] = runtime().pod(pod(api, 'it')?.metadata.uid ?? '').sandboxes
      const request = { url: `http://${sandbox?.ip}/`, headers: {} }
      const response = runtime().http(sandbox?.id ?? '', request, seconds(1))
      api.advance(seconds(1))
      return response.value
    }
    api.advance(seconds(10))
    expect(page()).toMatchObject({ status: 403 })
    api.advance(seconds(20))
    expect(page()).toMatchObject({ status: 200, body: 'new\n' })
  })

  it("keep a hostPath's files after the pod is deleted", () => {
    const { api, runtime } = cluster()
    const volumes = [{ name: 'v', hostPath: { path: '/srv/notes' } }]
    const mount = { mountPath: '/mnt' }
    const never = { restartPolicy: 'Never', volumes }
    run(api, 'first', { ...never, containers: [box('c', 'echo left > /mnt/note', mount)] })
    api.advance(seconds(10))
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'first' }))
    api.advance(seconds(10))
    run(api, 'second', { ...never, containers: [box('c', 'ls /mnt; cat /mnt/note', mount)] })
    api.advance(seconds(10))
    expect(podLog(api, runtime, 'second')).toBe('note\nleft')
  })
})
