import { expect, it } from 'vitest'
import { minutes, seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

function bootedCluster() {
  const lab = scenario({ masters: 1, workers: 1, ingress: false })
  lab.boot()
  return { lab, ...typistAt(lab) }
}

const admin = 'kubectl --kubeconfig /etc/kubernetes/admin.conf'
/** Restarts the static pods as the documentation of `kubeadm certs renew` describes. */
const restartControlPlane =
  'ssh master-1 "mv /etc/kubernetes/manifests/*.yaml /root; sleep 20; mv /root/*.yaml /etc/kubernetes/manifests; sleep 30"'

it('expired certificates lock everyone out until they are renewed and the components restart', () => {
  const { lab, run, runFailing } = bootedCluster()
  const config = 'kind: ClusterConfiguration\\ncertificateValidityPeriod: 2m'
  run(
    `ssh master-1 "printf '${config}' > short.yaml && kubeadm certs renew all --config short.yaml"`,
  )
  run(restartControlPlane)
  run(`ssh master-1 ${admin} get nodes`)

  lab.advance(minutes(2))
  expect(runFailing(`ssh master-1 ${admin} get nodes`)).toContain('x509: certificate has expired')
  expect(run('ssh master-1 kubeadm certs check-expiration')).toMatch(/^apiserver .* <invalid> /m)

  expect(run('ssh master-1 kubeadm certs renew all')).toContain('Falling back to default')
  // The API server reads its serving certificate again within a second.
  lab.advance(seconds(1))
  run(`ssh master-1 ${admin} create deployment web --image=nginx`)
  lab.advance(seconds(30))
  expect(run(`ssh master-1 ${admin} get pods -o name`)).toBe('')

  run(restartControlPlane)
  run(`ssh master-1 ${admin} rollout status deployment web --timeout=3m`)
})

it('a kubelet replaces its own certificate, and cannot start with an expired one', () => {
  const { lab, run } = bootedCluster()
  const setClocks = (time: string) => {
    for (const machine of ['master-1', 'worker-1']) run(`ssh ${machine} "date -s '${time}'"`)
  }
  setClocks('+340 days')
  run('ssh worker-1 systemctl restart kubelet')
  lab.advance(seconds(5))
  expect(run(`ssh master-1 ${admin} get csr`)).toMatch(/system:node:worker-1 .*Approved,Issued/)

  run('ssh master-1 kubeadm certs renew all')
  run(restartControlPlane)
  setClocks('+30 days')
  run('ssh worker-1 systemctl restart kubelet; ssh master-1 systemctl restart kubelet')
  lab.advance(minutes(1))
  expect(run(`ssh master-1 ${admin} get nodes`)).toMatch(/master-1 +NotReady.*worker-1 +Ready/s)
  expect(run('ssh master-1 journalctl -u kubelet -n 3')).toContain('kubelet.conf is expired')

  run('ssh master-1 "rm /etc/kubernetes/kubelet.conf; kubeadm init phase kubeconfig kubelet"')
  lab.advance(seconds(20))
  expect(run(`ssh master-1 ${admin} get nodes`)).toMatch(/master-1 +Ready/)
})
