// Configured schedulers and device claims in a whole cluster. The tests share it, in order.

import { describe, expect, it } from 'vitest'
import { EVENTS, LEASES, PODS, RESOURCECLAIMS } from '#engine/api/resources'
import { stepObject } from '#engine/client/causes'
import { createNarration } from '#engine/cluster/create-narration'
import { seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { StoryRunner } from './story-runner'

const { scenario: c, stories } = new StoryRunner({ masters: 1, workers: 1 })
const narration = createNarration(c.cluster)
const { type } = workstationAt(c)
const pod = (name: string) => c.get(PODS, `default/${name}`)
const eventsOf = (name: string) =>
  c
    .list(EVENTS, 'default')
    .filter(({ involvedObject }) => involvedObject.name === name)
    .map((event) => `${event.reportingComponent} ${event.reason}: ${event.message}`)
    .join('\n')

function run(line: string, duration = seconds(30)): void {
  expect(type(line).stderr).toBe('')
  c.advance(duration)
}

function createPod(name: string, fields: string): void {
  c.apply(`{ apiVersion: v1, kind: Pod, metadata: { name: ${name}, namespace: default },
    spec: { containers: [{ name: c, image: registry.k8s.io/pause:3.10 }], ${fields} } }`)
  c.advance(seconds(10))
}

function captions(): string {
  narration.update(c.now)
  return narration.captions
    .all()
    .map(({ text }) => text)
    .join('\n')
}

function why(name: string, namespace = 'default'): string {
  const object = stepObject('Pod', c.get(PODS, `${namespace}/${name}`)!)
  const story = stories.story({ question: 'why', anchor: { type: 'objectState', object } })
  return story?.rows.map(({ actor, text }) => `${actor} ${text}`).join('\n') ?? ''
}

describe('schedulers', () => {
  const head = 'apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration'
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml'

  it('needs its file mounted, and the kubeconfig named in it, to serve a second profile', () => {
    const log = () => type('kubectl logs -n kube-system kube-scheduler-master-1').stdout
    const edit = (script: string, file = manifest) =>
      run(`ssh master-1\nsudo sed -i '${script}' ${file}\nexit`)
    const profiles = 'profiles: [{ schedulerName: default-scheduler }, { schedulerName: batch }]'
    run(`echo '{ ${head}, ${profiles} }' | ssh master-1 sudo tee /etc/s.yaml`, 0)
    const line = `ssh master-1 "sudo sed -i 's|- kube-scheduler$|&\\n    - --config=/etc/s.yaml|' ${manifest}"`
    c.inject('lab.command', () => c.cluster.type({ session: 'a', line }))
    c.advance(seconds(30))
    expect(log()).toContain('open /etc/s.yaml: no such file or directory')
    expect(captions()).toContain("kube-scheduler on master-1 couldn't start (open /etc/s.yaml")
    expect(why('kube-scheduler-master-1', 'kube-system')).toContain("couldn't start (open")
    edit(
      's|volumeMounts:|&\\n    - { name: s, mountPath: /etc/s.yaml }|; s|volumes:|&\\n  - { name: s, hostPath: { path: /etc/s.yaml } }|',
    )
    expect(log()).toContain('no configuration has been provided')
    edit(
      's|profiles|clientConnection: { kubeconfig: /etc/kubernetes/scheduler.conf }, &|',
      '/etc/s.yaml',
    )
    createPod('batch', 'schedulerName: batch')
    c.until('the pod runs', () => pod('batch')?.status.phase === 'Running')
    expect(eventsOf('batch')).toContain('batch Scheduled')
    expect(why('batch')).toContain('used its profile batch')
  })

  it('runs in a pod, with the rights of its service account and its own Lease', () => {
    const image = c.get(PODS, 'kube-system/kube-scheduler-master-1')?.spec.containers[0]?.image
    const file = `{ ${head}, leaderElection: { resourceName: mine }, profiles: [{ schedulerName: mine }] }`
    run(`kubectl create configmap mine --from-literal='c=${file}'`, 0)
    const bind = (role: string) =>
      run(
        `kubectl create clusterrolebinding mine-${role} --clusterrole=${role} --serviceaccount=default:default`,
      )
    bind('system:kube-scheduler')
    bind('system:volume-scheduler')
    c.apply(`
      apiVersion: v1
      kind: Pod
      metadata: { name: mine, namespace: default }
      spec:
        nodeName: master-1
        volumes: [{ name: c, configMap: { name: mine } }]
        containers:
          - name: c
            image: ${image}
            command: [/usr/local/bin/kube-scheduler, --config=/c/c]
            volumeMounts: [{ name: c, mountPath: /c }]
            readinessProbe: { httpGet: { path: /healthz, port: 10259, scheme: HTTPS } }`)
    createPod('guest', 'schedulerName: mine')
    expect(type('kubectl logs mine').stdout).toMatch(/Error retrieving lease lock.*forbidden/)
    expect(pod('guest')?.spec.nodeName).toBeUndefined()
    run('kubectl create clusterrole lease --verb=get,update --resource=leases', 0)
    bind('lease')
    expect(c.get(LEASES, 'kube-system/mine')?.spec.holderIdentity).toMatch(/^mine_/)
    expect(pod('mine')?.status.containerStatuses?.[0]?.ready).toBe(true)
    expect(eventsOf('guest')).toContain('mine Scheduled')
    expect(why('guest')).toContain('Scheduler mine')
    expect(c.leaseHolder('kube-scheduler')).toBe('master-1')
    run('kubectl delete pod mine')
  })

  it('needs its own port as a second static pod', () => {
    const copy = (flags: string) =>
      run(
        `ssh master-1\nsudo sed 's/^  name: kube-scheduler/  name: second/; s/--leader-elect=true/${flags}/; s/10259/10300/' ${manifest} | sudo tee /etc/kubernetes/manifests/second.yaml\nexit`,
      )
    copy('--leader-elect=true')
    expect(type('kubectl logs -n kube-system second-master-1').stdout).toContain(
      'address already in use',
    )
    copy('--secure-port=10300')
    expect(type('kubectl get pod -n kube-system second-master-1').stdout).toMatch(/1\/1 +Running/)
  })
})

describe('devices', () => {
  const manifestOf = (kind: string, spec: string) =>
    `{ apiVersion: resource.k8s.io/v1, kind: ${kind}, metadata: { name: gpu }, spec: ${spec} }`
  function create(kind: string, spec: string): string {
    const { stderr } = type(`printf '%s\\n' --- '${manifestOf(kind, spec)}' | kubectl create -f -`)
    c.advance(seconds(15))
    return stderr
  }
  const request = '{ devices: { requests: [{ name: one, exactly: { deviceClassName: gpu } }] } }'
  const claims = () => type('kubectl get resourceclaims --no-headers').stdout

  it('rejects invalid requests and selectors', () => {
    expect(create('ResourceClaim', '{ devices: { requests: [{ name: one }] } }')).toContain(
      'exactly one of `exactly` or `firstAvailable` is required',
    )
    expect(
      create('DeviceClass', '{ selectors: [{ cel: { expression: device.model } }] }'),
    ).toContain("undefined field 'model'")
  })

  it('keeps a pod waiting for its template, its class, a device and the driver', () => {
    createPod('train', 'resourceClaims: [{ name: gpu, resourceClaimTemplateName: gpu }]')
    expect(eventsOf('train')).toContain('FailedResourceClaimCreation')
    expect(eventsOf('train')).not.toContain('FailedScheduling')
    create('ResourceClaimTemplate', `{ spec: ${request} }`)
    expect(claims()).toMatch(/^train-gpu-\w+ +pending +\w+\n$/)
    expect(eventsOf('train')).toContain(
      'request one: device class gpu does not exist. no new claims',
    )
    create('DeviceClass', '{}')
    expect(eventsOf('train')).toMatch(
      /1 cannot allocate all claims.*still not schedulable, preemption/,
    )
    expect(why('train')).toContain('cannot allocate all claims')
    create(
      'ResourceSlice',
      '{ driver: gpu.example.com, nodeName: worker-1, pool: { name: p, resourceSliceCount: 1 }, devices: [{ name: a }] }',
    )
    expect(claims()).toContain('allocated,reserved')
    expect(pod('train')?.status.phase).toBe('Pending')
    expect(eventsOf('train')).toContain('DRA driver gpu.example.com is not registered')
    expect(why('train')).toContain("couldn't prepare the devices")
    expect(captions()).toContain("worker-1 can't prepare the devices")
  })

  it('passes a released device to a claim that two pods share, and releases it after both', () => {
    const shared = () => c.get(RESOURCECLAIMS, 'default/gpu')
    for (const name of ['a', 'b'])
      createPod(name, 'resourceClaims: [{ name: gpu, resourceClaimName: gpu }]')
    create('ResourceClaim', request)
    expect(shared()?.spec.devices?.requests?.[0]?.exactly).toMatchObject({
      allocationMode: 'ExactCount',
      count: 1,
    })
    expect(shared()?.status.allocation).toBeUndefined()
    run('kubectl delete pod train')
    expect(claims()).toMatch(/^gpu +allocated,reserved +\w+\n$/)
    expect(shared()?.status.reservedFor).toHaveLength(2)
    run('kubectl delete pod a; kubectl delete resourceclaim gpu --wait=false')
    expect(claims()).toContain('deleted,allocated,reserved')
    run('kubectl delete pod b')
    expect(claims()).toBe('')
  })
})
