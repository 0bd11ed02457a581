// What journals and logs show after a machine's faults. The tests share one cluster, and each repairs it.
import { beforeAll, expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(c)

/** Runs a command line, and then lets time pass. */
function run(line: string, waitSeconds = 0): string {
  const { stdout, stderr } = type(line)
  c.advance(seconds(waitSeconds))
  return stdout + stderr
}
const onWorker = (line: string, waitSeconds = 0) => run(`ssh worker-1 '${line}'`, waitSeconds)
const lastLines = () => onWorker('journalctl -u kubelet -n 5')

beforeAll(() => c.boot())

it('logs and the journal outlive a power cut and a reboot', () => {
  run('kubectl create deployment web --image=nginx', 30)
  // The second replica defers its startup, and so has written no line yet.
  run('kubectl scale deployment web --replicas=2', 10)
  for (const restart of ['lab restart worker-1', 'ssh worker-1 reboot']) {
    run(restart, 60)
    expect(run('kubectl logs -l app=web -p --tail=-1').match(/ready for start up/g)).toHaveLength(2)
  }
  const bootId = run('kubectl get node worker-1 -o jsonpath={.status.nodeInfo.bootID}')
  const id = bootId.replaceAll('-', '')
  expect(onWorker('journalctl --list-boots')).toMatch(
    new RegExp(`^IDX .*\n -2 .*\n -1 .*\n  0 ${id}( Thu 2026-01-01 \\S+ UTC){2}\n$`),
  )
  expect(onWorker('journalctl -u kubelet').match(/^-- Boot \w{32} --$/gm)).toHaveLength(2)
  const isClean = (boot: string) => onWorker(`journalctl ${boot}`).includes('Shutting down.')
  expect(['-b -1', '--boot=-1', '-xb 2', '-b all'].filter((boot) => !isClean(boot))).toEqual([])
  expect(['-b', '--boot -2', `-b ${id}`].filter(isClean)).toEqual([])
  expect(onWorker('journalctl -b -3')).toContain('No journal boot entry found')
})

it('the kubelet logs a missing CNI configuration and a lost runtime, and needs one to start', () => {
  onWorker('mv /etc/cni/net.d /tmp', 15)
  expect(lastLines()).toMatch(/"Container runtime network not ready".*\n.*"Node became not ready"/)
  onWorker('mv /tmp/net.d /etc/cni; systemctl stop containerd', 10)
  expect(lastLines()).toMatch(/"Container runtime sanity check failed".*containerd.sock/)
  onWorker('systemctl restart kubelet', 60)
  expect(lastLines()).toContain('failed to run Kubelet: validate service connection')
  expect(run('kubectl describe node worker-1')).toMatch(/Ready +Unknown/)
  onWorker('systemctl start containerd', 20)
  expect(run('kubectl get node worker-1')).toContain(' Ready')
})

it('a kubelet with a wrong port logs the connection error, also for a token', () => {
  const edit = (script: string) =>
    onWorker(`sed -i ${script} /etc/kubernetes/kubelet.conf; systemctl restart kubelet`, 20)
  edit('s/:6443/:6553/')
  expect(lastLines()).toMatch(/"Unable to register node with API server".*6553.*refused/)
  onWorker('curl -k -H "Authorization: Bearer abc" https://localhost:10250/pods')
  expect(lastLines()).toMatch(/"Unable to authenticate.*tokenreviews.*refused/)
  edit('s/:6553/:6443/')
  expect(lastLines()).toContain('"Successfully registered node"')
})

it("a slow disk shows in etcd's log and metrics, and the leaders log why they exit", () => {
  const logOf = (name: string) => run(`ssh master-1 'cat /var/log/pods/*/${name}/*'`)
  expect(logOf('etcd')).not.toContain('slow fdatasync')
  run('lab slowDisk master-1 8s', 30)
  run('lab slowDisk master-1 0ms', 60)
  expect(logOf('etcd')).toMatch(/"slow fdatasync","took":"[\d.]+s","expected-duration":"1s"/)
  expect(logOf('kube-controller-manager')).toContain('"leaderelection lost/stopped"')
  expect(logOf('kube-scheduler')).toContain('"Leaderelection lost"')
  const metrics = run('ssh master-1 curl -s localhost:2381/metrics')
  const countUpTo = (bound: string) => Number.parseInt(metrics.split(`"${bound}"}`)[1] ?? '', 10)
  expect(countUpTo('+Inf')).toBeGreaterThan(countUpTo('1.024'))
})
