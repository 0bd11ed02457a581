// The diagnosis, the waits and the captions after the lines that the page's Stop and Start type.
import { expect, it } from 'vitest'
import { alarmTexts } from '#engine/lab/diagnosis/alarms'
import { seconds } from '#engine/sim/time'
import { webDeployment } from '../scenario/manifest'
import { podsOf } from '../scenario/queries'
import { DemoRunner } from './demo-runner'

function start(masters: number) {
  const runner = new DemoRunner({ masters, workers: 2 })
  const { scenario: c } = runner
  c.apply(webDeployment('web', 1))
  c.advance(seconds(15))
  const alarms = () => alarmTexts(c.cluster.diagnose().entries, c.now).join(' ')
  /** Types a line, and returns the captions and the distinct alarms of the following seconds. */
  function type(line: string, durationSeconds: number) {
    const { length } = runner.captions()
    const seen = new Set<string>()
    c.inject('test', () => c.cluster.type({ session: 'a', line }))
    for (let i = 0; i < durationSeconds; i++) {
      c.advance(seconds(1))
      seen.add(alarms())
    }
    return {
      alarms: [...seen],
      captions: runner
        .captions()
        .slice(length)
        .map(({ text }) => text),
    }
  }
  return { c, type }
}

it('blames no heartbeats while a kubelet without a runtime renews its Lease', () => {
  const { c, type } = start(1)
  const node = podsOf(c, 'web')[0]!.spec.nodeName
  const stop = type(`ssh ${node} systemctl stop containerd`, 60)
  expect(stop.alarms[0]).toBe(
    `The container runtime on ${node} isn't running. In web, the pod is running without a container runtime on ${node}. The kubelet will report its Node as NotReady.`,
  )
  const restart = type(`ssh ${node} systemctl start containerd`, 20)
  expect([stop.captions[0], restart.captions[0]]).toEqual([
    `containerd on ${node} was stopped.`,
    `containerd on ${node} was started.`,
  ])
  const result = JSON.stringify(c.cluster.results.report(c.cluster.diagnose()))
  expect(result).toContain('for the container runtime')
  expect([...stop.alarms, ...restart.alarms, result].join()).not.toMatch(/heartbeat|out of reach/)

  expect(type(`ssh ${node} systemctl restart kubelet`, 5).captions).toEqual([
    `kubelet on ${node} was restarted.`,
  ])
  type(`ssh ${node} systemctl stop kubelet`, 1)
  expect(c.cluster.diagnose().entries.map(({ wait }) => wait?.type)).toContain('nodeNotReady')
})

it('reports a stop on all masters once, with all their names', () => {
  const { c, type } = start(3)
  const onAll = (command: string) =>
    `for host in master-1 master-2 master-3; do ssh -n $host sudo ${command}; done`
  const stop = (name: string) => type(onAll(`mv /etc/kubernetes/manifests/${name}.yaml /root`), 5)
  const resume = (name: string) =>
    type(onAll(`mv /root/${name}.yaml /etc/kubernetes/manifests`), 30)
  const all = 'master-1, master-2, and master-3'
  const reason = "manifest isn't in /etc/kubernetes/manifests."

  const { actions } = c.sim.causes
  const before = actions.latest!.id
  expect(stop('kube-scheduler')).toEqual({
    captions: [`kube-scheduler on ${all} was stopped.`],
    alarms: [`No working master runs the scheduler. On ${all}, its ${reason}`],
  })
  expect(actions.latest!.id).toBe(before + 1)
  expect(type('kubectl scale deployment web --replicas=3', 5).captions).toEqual([
    'web was scaled up from 1 to 3 pods.',
    '2 pods are Pending, because no scheduler is active.',
  ])
  expect(resume('kube-scheduler').captions[0]).toBe(`kube-scheduler on ${all} was started.`)

  expect(stop('kube-controller-manager').captions).toEqual([
    `kube-controller-manager on ${all} was stopped.`,
  ])
  resume('kube-controller-manager')
  expect(stop('kube-apiserver').alarms).toEqual([
    `The API server on ${all} isn't running. Without an API server, nothing can be changed. Its ${reason}`,
  ])
  expect(stop('etcd').captions[0]).toBe(`etcd on ${all} was stopped.`)
})
