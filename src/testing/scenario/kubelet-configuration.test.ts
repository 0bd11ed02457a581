import { expect, it } from 'vitest'
import { PODS } from '#engine/api/resources'
import { createNarration } from '#engine/cluster/create-narration'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 1 })
c.boot()
const { run, runFailing } = typistAt(c)
const narration = createNarration(c.cluster)

function captions(): string {
  narration.update(c.now)
  return narration.captions
    .all()
    .map(({ text }) => text)
    .join('\n')
}

const path = '/var/lib/kubelet/config.yaml'
const proxy = 'kubectl get --raw /api/v1/nodes/worker-1/proxy'
const statusOf = (name: string) => c.view(PODS).get(`default/${name}`)?.status
const somaxconn = 'securityContext: { sysctls: [{ name: net.core.somaxconn, value: "99" }] }'

/** Appends fields to the kubelet's file, where they override earlier ones, and restarts it. */
function configure(...lines: string[]): void {
  for (const line of lines) run(`ssh worker-1 'echo "${line}" >> ${path}'`)
  run('ssh worker-1 systemctl restart kubelet')
  c.advance(seconds(5))
}

function createPod(name: string, spec = '', container = 'image: busybox, args: [sleep, infinity]') {
  c.apply(`
apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec: { nodeName: worker-1, containers: [{ name: c, ${container} }], ${spec} }`)
  c.advance(seconds(5))
}

it('warns about a missing pull secret', () => {
  run('kubectl create secret generic here')
  createPod('web', 'imagePullSecrets: [{ name: here }, { name: gone }]', 'image: nginx')
  expect(run('kubectl events')).toMatch(/FailedToRetrieveImagePullSecret .* secrets \(gone\)/)
})

it('serves the files under /var/log', () => {
  expect(run(`${proxy}/logs/`)).toContain('<a href="pods/">pods/</a>')
  const [name] = /web_default_c-\w+\.log/.exec(run(`${proxy}/logs/containers/`)) ?? []
  expect(run(`${proxy}/logs/containers/${name}`)).toContain(' stdout F ')
})

it('shows why a pod was rejected, and admits an unsafe sysctl once it is allowed', () => {
  createPod('rejected', somaxconn)
  configure('allowedUnsafeSysctls: [net.core.*]')
  expect(run('kubectl get pod rejected')).toMatch(/0\/1 +SysctlForbidden/)
  createPod('allowed', somaxconn)
  expect(run('kubectl exec allowed -- cat /proc/sys/net/core/somaxconn')).toBe('99\n')
})

it("applies the cluster's domain, the PID limit and the default seccomp profile to new pods", () => {
  configure('clusterDomain: k8s', 'podPidsLimit: 5', 'seccompDefault: true')
  createPod('box', 'subdomain: sub')
  expect(run('kubectl exec box -- cat /etc/hosts')).toContain('box.sub.default.svc.k8s')
  expect(run('kubectl exec box -- cat /proc/1/status')).toMatch(/Seccomp:\s2/)
  const forks = 'for i in 1 2 3; do sleep 1 & done'
  expect(runFailing(`kubectl exec box -- sh -c '${forks}'`)).toContain("can't fork")
})

it("can't create a sandbox while resolvConf is missing, and bounds the crash back-off", () => {
  configure('resolvConf: /gone', 'crashLoopBackOff: {maxContainerRestartPeriod: 4s}')
  createPod('crash', '', 'image: busybox')
  expect(run('kubectl events')).toContain('sandbox: open /gone: no such file or directory')
  configure('resolvConf: /etc/resolv.conf')
  c.advance(seconds(40))
  expect(statusOf('crash')?.containerStatuses?.[0]?.restartCount).toBeGreaterThan(4)
  run('kubectl delete pod crash')
})

it('serves no client until its serving certificate is approved', () => {
  configure('serverTLSBootstrap: true')
  for (const command of ['kubectl logs web', 'kubectl logs -f web', 'kubectl exec web -- id'])
    expect(runFailing(command)).toContain('remote error: tls: internal error')
  expect(captions()).toContain('The kubelet on worker-1 has no serving certificate')
  const curl = 'ssh master-1 curl -sS --cacert /etc/kubernetes/pki/ca.crt https://worker-1:10250'
  expect(runFailing(curl)).toContain('alert internal error')
  run('kubectl certificate approve $(kubectl get csr -o name)')
  c.advance(seconds(5))
  run('kubectl logs web')
  configure()
  expect(run(curl)).toBe('Unauthorized')
})

it('ends ordinary pods and then critical ones before a reboot, and rejects new ones', () => {
  configure('shutdownGracePeriod: 20s', 'shutdownGracePeriodCriticalPods: 10s')
  createPod('critical', 'priorityClassName: system-node-critical')
  run('ssh worker-1 reboot')
  c.advance(seconds(1))
  createPod('late')
  expect(run('kubectl describe node worker-1')).toContain('node is shutting down')
  expect(statusOf('late')?.reason).toBe('NodeShutdown')
  expect(captions()).toContain('systemd on worker-1 began to reboot the machine.')
  expect(captions()).toContain('The kubelet ended web for the shutdown of worker-1.')
  expect(statusOf('web')?.phase).toBe('Succeeded')
  c.advance(seconds(8))
  expect(statusOf('box')).toMatchObject({ phase: 'Failed', reason: 'Terminated' })
  expect(statusOf('critical')?.phase).toBe('Running')
  c.advance(seconds(60))
  expect(statusOf('critical')?.reason).toBe('Terminated')
  expect(run('kubectl get node worker-1')).toContain(' Ready')
})

it('rejects an ordinary pod on a full node, and makes room for a critical one', () => {
  const large = 'image: nginx, resources: { requests: { cpu: 3 } }'
  createPod('first', '', large)
  createPod('small')
  c.apply(`
apiVersion: batch/v1
kind: Job
metadata: { name: second }
spec: { backoffLimit: 0, template: { spec: { nodeName: worker-1, restartPolicy: Never, containers: [{ name: c, ${large} }] } } }`)
  c.advance(seconds(2))
  expect(captions()).toMatch(/The kubelet on worker-1 rejected pod second-\w+ \(OutOfcpu\)/)
  createPod('urgent', 'priorityClassName: system-node-critical', large)
  expect(statusOf('first')?.reason).toBe('Preempting')
  expect([statusOf('small')?.phase, statusOf('urgent')?.phase]).toEqual(['Running', 'Running'])
})

it('registers its Node as the flags and fields say, unless registerNode is false', () => {
  const flags = '--register-with-taints=a=b:NoSchedule --node-labels=c=d --pods-per-core=5'
  run(`ssh worker-1 'echo KUBELET_EXTRA_ARGS=${flags} > /etc/default/kubelet'`)
  run('kubectl delete node worker-1')
  configure('registerNode: false', 'podsPerCore: 9', 'reservedSystemCPUs: 0-2')
  expect(run('kubectl get nodes')).not.toContain('worker-1')
  configure('registerNode: true')
  const node = JSON.parse(run('kubectl get node worker-1 -o json'))
  expect(node.metadata.labels.c).toBe('d')
  expect(node.spec.taints).toContainEqual({ key: 'a', value: 'b', effect: 'NoSchedule' })
  expect(node.status.allocatable).toMatchObject({ cpu: '1', pods: '20' })
})

it('takes the stages of a shutdown from shutdownGracePeriodByPodPriority', () => {
  const stages = '[{priority: 9, shutdownGracePeriodSeconds: 99}, {shutdownGracePeriodSeconds: 3}]'
  configure(
    'shutdownGracePeriod: 0s',
    'shutdownGracePeriodCriticalPods: 0s',
    `shutdownGracePeriodByPodPriority: ${stages}`,
  )
  createPod('low')
  createPod('high', 'priorityClassName: system-node-critical')
  c.machine('worker-1').powerOff('graceful')
  c.advance(seconds(25))
  expect([statusOf('low')?.phase, statusOf('high')?.phase]).toEqual(['Failed', 'Running'])
  c.advance(seconds(15))
  expect(statusOf('high')?.phase).toBe('Failed')
})
