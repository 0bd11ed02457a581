import { beforeAll, describe, expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const lab = scenario({ masters: 3, workers: 1, ingress: false })
const { run, runFailing } = typistAt(lab)

const joinCommand = (flags = '') =>
  run(`ssh master-1 kubeadm token create --print-join-command ${flags}`).trim()
const waitUntilReady = (node: string) =>
  run(`kubectl wait --for=create node/${node} && kubectl wait --for=condition=Ready node/${node}`)
const stateOf = (id: string) => lab.state.machines.find((machine) => machine.id === id)

beforeAll(() => lab.boot())

describe('a worker', () => {
  it('fails the preflight checks while it is part of the cluster', () => {
    const errors = runFailing(`ssh worker-1 ${joinCommand()}`)
    expect(errors).toContain('[ERROR FileAvailable--etc-kubernetes-kubelet.conf]')
    expect(errors).toContain('[ERROR Port-10250]')
    expect(errors).toMatch(/fatal errors occurred.*phase preflight: preflight checks failed/s)
  })

  it('runs nothing after a reset, and its kubelet fails without a configuration', () => {
    expect(runFailing('ssh worker-1 "echo n | kubeadm reset"')).toContain("won't proceed")
    run('ssh worker-1 "echo y | kubeadm reset"')
    expect(run('ssh worker-1 "crictl ps -aq; ls /var/lib/kubelet"')).toBe('')
    expect(stateOf('worker-1')?.isReset).toBe(true)
    expect(run('ssh worker-1 "systemctl start kubelet; journalctl -u kubelet -n 2"')).toContain(
      'failed to load kubelet config file, path: /var/lib/kubelet/config.yaml',
    )
  })

  it('cannot join while its old Node is Ready', () => {
    expect(runFailing(`ssh worker-1 ${joinCommand()}`)).toContain('status "Ready" already exists')
    run('ssh worker-1 kubeadm reset -f && kubectl delete node worker-1')
  })

  it('cannot join with a wrong secret, a wrong CA hash or an expired token', () => {
    const line = `ssh worker-1 ${joinCommand('--ttl 10s')}`
    expect(runFailing(line.replace(/\.\w{16} /, '.0123456789abcdef '))).toContain(
      'failed to verify JWS signature',
    )
    expect(runFailing(line.replace(/:\w{64}/, `:${'0'.repeat(64)}`))).toContain('are pinned')
    lab.advance(seconds(11))
    expect(runFailing(line)).toContain('could not find a JWS signature in the cluster-info')
  })

  it('joins through a CSR that is approved automatically, and runs pods again', () => {
    expect(run(`ssh worker-1 ${joinCommand()}`)).toContain('This node has joined the cluster')
    waitUntilReady('worker-1')
    expect(run('kubectl get csr')).toMatch(/system:bootstrap:\w{6} .*Approved,Issued/)
    expect(stateOf('worker-1')?.isReset).toBeUndefined()
    run('kubectl run web --image=nginx --port=80 --expose')
    run('kubectl wait --for=condition=Ready pod/web && sleep 2')
    const ip = run("kubectl get service web -o jsonpath='{.spec.clusterIP}'")
    expect(run(`ssh master-1 curl -s ${ip}`)).toContain('Welcome to nginx')
    expect(run('kubectl logs web')).toContain('GET /')
  })
})

describe('a master', () => {
  const pki = '/etc/kubernetes/pki/etcd'
  const members = () =>
    run(
      `ssh master-1 etcdctl member list --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key`,
    )

  it("leaves etcd's cluster in a reset, even without etcd's manifest", () => {
    run('ssh master-3 mv /etc/kubernetes/manifests/etcd.yaml /root && sleep 10')
    run('ssh master-3 kubeadm reset -f && sleep 10 && kubectl delete node master-3')
    expect(
      members()
        .match(/master-\d/g)
        ?.sort(),
    ).toEqual(['master-1', 'master-2'])
    expect(run('ssh master-3 ls -A /var/lib/etcd')).toBe('')
  })

  it('needs the shared certificates and their key to join', () => {
    const line = `ssh master-3 ${joinCommand()} --control-plane`
    expect(runFailing(line)).toContain('conditions for hosting a new control plane instance')
    const wrongKey = `${line} --certificate-key ${'0'.repeat(64)}`
    run('ssh master-1 kubeadm init phase upload-certs --upload-certs')
    expect(runFailing(wrongKey)).toContain('cipher: message authentication failed')
  })

  it('joins with --control-plane, and then keeps the quorum when another master fails', () => {
    const key = run('ssh master-1 "kubeadm init phase upload-certs --upload-certs | tail -n 1"')
    run(`ssh master-3 ${joinCommand(`--certificate-key ${key.trim()}`)}`)
    waitUntilReady('master-3')
    expect(members()).toMatch(/started, master-3, .*, false$/m)
    expect(run('kubectl describe node master-3')).toMatch(
      /Roles: +control-plane.*control-plane:NoSchedule/s,
    )
    lab.perform({ type: 'powerOff', machine: 'master-2' })
    lab.advance(seconds(15))
    run('ssh master-3 kubectl --kubeconfig /etc/kubernetes/admin.conf create namespace alive')
  })
})
