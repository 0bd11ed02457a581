import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { EVENTS, NODES, PODS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 2, storage: true })
c.boot()
const { run, runFailing } = typistAt(c)

const podNamed = (name: string) => c.view(PODS).get(`default/${name}`)
const nodeOf = (name: string) => podNamed(name)?.spec.nodeName ?? ''
const volumesInUse = (node: string) => c.view(NODES).get(node)?.status?.volumesInUse ?? []
const exec = (pod: string, line: string) => run(`kubectl exec ${pod} -- sh -c '${line}'`)
const isReady = (pod: Pod | undefined) => pod?.status?.containerStatuses?.[0]?.ready === true

function waitUntilReady(name: string): void {
  c.until(`${name} is ready`, () => isReady(podNamed(name)))
  c.advance(seconds(3))
}

function waitForFailedMount(pod: string, text: string): void {
  c.until(`${pod} fails to mount with "${text}"`, () =>
    c
      .view(EVENTS)
      .all.some(
        ({ involvedObject, reason, message }) =>
          involvedObject.name === pod && reason === 'FailedMount' && message?.includes(text),
      ),
  )
}

function createClaim(name: string, spec = 'accessModes: [ReadWriteOnce]'): void {
  c.apply(`
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: ${name} }
spec: { resources: { requests: { storage: 1Gi } }, ${spec} }`)
}

/** Creates a pod that mounts a volume at /data. `source` and `spec` are YAML in flow style. */
function createPod(name: string, source: string, spec = ''): void {
  c.apply(`
apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec: {
  terminationGracePeriodSeconds: 0,
  containers: [{ name: c, image: busybox, args: [sleep, infinity], volumeMounts: [{ name: v, mountPath: /data }] }],
  volumes: [{ name: v, ${source} }],
  ${spec}
}`)
}

const claim = (name: string) => `persistentVolumeClaim: { claimName: ${name} }`

describe('a CSI volume', () => {
  it('gets the fsGroup, fills up, and grows with its claim', () => {
    createClaim('files')
    createPod('files', claim('files'), 'securityContext: { runAsUser: 1000, fsGroup: 2000 }')
    waitUntilReady('files')
    expect(exec('files', 'stat -c "%g %a" /data/lost+found')).toBe('2000 2770\n')
    const fill = 'dd if=/dev/zero of=/data/big bs=1M count=1200'
    expect(runFailing(`kubectl exec files -- ${fill}`)).toContain('No space left on device')
    run(`kubectl patch pvc files -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'`)
    c.advance(seconds(100))
    expect(run('kubectl get pvc files -o jsonpath={.status.capacity.storage}')).toBe('2Gi')
    exec('files', fill)
  })

  it('is unmounted by a restarted kubelet whose pod was deleted meanwhile', () => {
    const node = nodeOf('files')
    expect(run(`ssh ${node} lsblk`)).toMatch(/^sdb +8:16 +0 +2G +0 disk \S+globalmount$/m)
    run(`ssh ${node} systemctl stop kubelet`)
    run('kubectl delete pod files --force')
    c.advance(seconds(10))
    expect(volumesInUse(node)).toHaveLength(1)
    run(`ssh ${node} systemctl start kubelet`)
    c.until('the volume is released', () => volumesInUse(node).length === 0)
    expect(run(`ssh ${node} mount`)).not.toContain('/dev/sdb')
  })

  it('can be neither mounted nor unmounted while the node plugin is down', () => {
    const selectNodes = (selector: string) =>
      run(
        `kubectl -n kube-system patch ds csi-disk-node --type=merge -p '{"spec":{"template":{"spec":{"nodeSelector":${selector}}}}}'`,
      )
    createPod('old', claim('files'), 'nodeName: worker-1')
    waitUntilReady('old')
    selectNodes('{"none":"none"}')
    c.advance(seconds(10))
    createPod('new', claim('files'), 'nodeName: worker-1')
    waitForFailedMount('new', 'not found in the list of registered CSI drivers')
    run('kubectl delete pod old --grace-period=1 --wait=false')
    c.advance(seconds(20))
    expect(podNamed('old')).toBeDefined()
    selectNodes('null')
    waitUntilReady('new')
    c.until('the old pod is gone', () => podNamed('old') === undefined)
    expect(exec('new', 'ls /data')).toBe('big\nlost+found\n')
  })

  it('with ReadWriteOncePod is refused to a second pod that bypasses the scheduler', () => {
    createClaim('single', 'accessModes: [ReadWriteOncePod]')
    createPod('first', claim('single'))
    waitUntilReady('first')
    createPod('second', claim('single'), `nodeName: ${nodeOf('first')}`)
    waitForFailedMount('second', 'ReadWriteOncePod access mode and is already in use')
    run('kubectl delete pod first second new')
  })
})

describe('a volume that is not a disk', () => {
  it('of type local needs its directory', () => {
    c.apply(`
apiVersion: v1
kind: PersistentVolume
metadata: { name: local, annotations: { pv.beta.kubernetes.io/gid: "1234" } }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  storageClassName: local
  local: { path: /mnt/local }
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [worker-2] }] }] } }`)
    createClaim('local', 'accessModes: [ReadWriteOnce], storageClassName: local')
    createPod('local', claim('local'))
    waitForFailedMount('local', 'path "/mnt/local" does not exist')
    run('ssh worker-2 "mkdir /mnt/local; echo here > /mnt/local/file"')
    waitUntilReady('local')
    expect(exec('local', 'cat /data/file; id -G')).toMatch(/^here\n.* 1234\b/)
  })

  it("of type nfs mounts from a Service's address, but not from its name", () => {
    c.apply(`
apiVersion: v1
kind: Pod
metadata: { name: server, labels: { app: server } }
spec: { containers: [{ name: c, image: "registry.k8s.io/volume-nfs:0.8", securityContext: { privileged: true } }] }`)
    run('kubectl expose pod server --port=2049 --cluster-ip=10.96.0.50')
    createPod('by-name', 'nfs: { server: server.default.svc.cluster.local, path: / }')
    createPod('by-address', 'nfs: { server: 10.96.0.50, path: / }')
    waitForFailedMount('by-name', 'mount.nfs: Failed to resolve server')
    waitUntilReady('by-address')
    exec('by-address', 'echo shared > /data/file')
    expect(exec('server', 'cat /exports/file')).toBe('shared\n')
    run('kubectl delete pod server by-name')
    expect(runFailing('kubectl exec by-address -- cat /data/file')).toContain('Input/output error')
  })

  it("of type nfs is shared with a node that mounts the site's file server", () => {
    createPod('site', 'nfs: { server: 192.168.0.2, path: /exports/vol1 }')
    createPod('unreachable', 'nfs: { server: 192.168.0.3, path: /exports }')
    waitUntilReady('site')
    exec('site', 'echo shared > /data/file')
    const read = 'mount -t nfs 192.168.0.2:/exports /srv && cat /srv/vol1/file'
    expect(run(`ssh worker-1 '${read}'`)).toBe('shared\n')
    waitForFailedMount('unreachable', 'mount.nfs: No route to host')
    run('kubectl delete pod site unreachable')
  })

  it('of a type that is not simulated keeps its pod from starting', () => {
    createPod('legacy', 'rbd: { monitors: [ceph], image: disk }')
    waitForFailedMount('legacy', "rbd volumes aren't simulated")
    run('kubectl delete pod legacy by-address local')
  })
})

it('gives a pod a raw block claim as a device, which keeps its bytes and grows', () => {
  const start = (node: string) => {
    const container =
      '{ name: c, image: busybox, args: [sleep, infinity], volumeDevices: [{ name: v, devicePath: /dev/xvda }] }'
    c.apply(`
apiVersion: v1
kind: Pod
metadata: { name: raw }
spec: { nodeSelector: { kubernetes.io/hostname: ${node} }, terminationGracePeriodSeconds: 1, containers: [${container}], volumes: [{ name: v, ${claim('raw')} }] }`)
    waitUntilReady('raw')
  }
  createClaim('raw', 'accessModes: [ReadWriteOnce], volumeMode: Block')
  start('worker-1')
  expect(exec('raw', 'test -b /dev/xvda && ls -l /dev')).toMatch(/^brw-rw---- .* 8, +\d+ .* xvda$/m)
  exec('raw', 'printf hello > /dev/xvda; printf j | dd of=/dev/xvda')
  const fill = 'dd if=/dev/zero of=/dev/xvda bs=1M seek=1 count=1200'
  expect(runFailing(`kubectl exec raw -- ${fill}`)).toContain('No space left on device')
  run('kubectl delete pod raw')
  start('worker-2')
  run(`kubectl patch pvc raw -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'`)
  c.advance(seconds(100))
  exec('raw', fill)
  expect(exec('raw', 'head -c 5 /dev/xvda')).toBe('jello')
})

it("a database's row is there after its worker loses power", () => {
  c.apply(`
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - name: postgres
          image: postgres:17
          env: [{ name: POSTGRES_PASSWORD, value: first }, { name: PGDATA, value: /disk/pg }]
          volumeMounts: [{ name: data, mountPath: /disk }]
  volumeClaimTemplates:
    - { metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }`)
  const sql = (text: string) => run(`kubectl exec db-0 -- psql -U postgres -tAc "${text}"`)
  waitUntilReady('db-0')
  sql("create table notes (line text); insert into notes values ('kept')")
  const dead = nodeOf('db-0')
  c.machine(dead).powerOff('abrupt')
  c.advance(minutes(1))
  run(`kubectl taint node ${dead} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`)
  c.until('the pod is replaced', () => ![dead, ''].includes(nodeOf('db-0')))
  waitUntilReady('db-0')
  expect(run('kubectl logs db-0')).toContain('automatic recovery in progress')
  expect(sql('select line from notes')).toBe('kept\n')

  c.machine(dead).powerOn()
  c.until('the old worker releases the volume', () => volumesInUse(dead).length === 0)
})
