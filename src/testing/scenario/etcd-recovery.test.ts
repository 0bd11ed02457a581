import { describe, expect, it } from 'vitest'
import { CONFIGMAPS } from '#engine/api/resources'
import {
  backupLines,
  etcdctlLine as etcdctl,
  restoreLines,
} from '#engine/lab/commands/etcd-commands'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const manifest = '/etc/kubernetes/manifests/etcd.yaml'
const pki = '/etc/kubernetes/pki'

function start(spec: Partial<ClusterSpec>) {
  const c = scenario(spec)
  c.boot()
  const { type } = workstationAt(c)
  /** Types a line that must succeed, and returns its output. */
  const run = (line: string) => {
    const { exitCode, stdout, stderr } = type(line)
    expect(exitCode, `${line}\n${stderr}`).toBe(0)
    return stdout
  }
  const on = (machine: string, command: string) => run(`ssh ${machine} '${command}'`)
  const logOf = (machine: string) =>
    on(machine, 'crictl logs $(crictl ps -aq --name etcd | head -1)')
  return { c, type, run, on, logOf }
}

describe('three masters', () => {
  const { c, type, run, on, logOf } = start({ masters: 3, workers: 1 })
  const memberNames = () => on('master-1', `${etcdctl} member list | cut -d, -f3 | sort | xargs`)

  it("ES2 restore yesterday's snapshot under running apps", () => {
    run('kubectl create deployment shop --image=nginx && kubectl expose deployment shop --port=80')
    c.settle()
    const shop = run('kubectl get pods -l app=shop -o name')
    for (const line of backupLines('master-2')) run(line)
    run('kubectl create deployment later --image=nginx')
    c.settle()
    expect(on('worker-1', 'crictl ps')).toContain('later-')

    for (const line of restoreLines(c.state.machines.filter(({ role }) => role === 'master'))) {
      run(line)
      expect(c.request('outside', 'http://shop.default').status).toBe(200)
    }
    c.advance(seconds(60))
    c.settle()
    expect(run('kubectl get pods -o name')).toBe(shop)
    expect(on('worker-1', 'crictl ps')).not.toContain('later-')
    expect(c.cluster.revision).toBeGreaterThan(1_000_000_000)
    run('kubectl scale deployment shop --replicas=2 && kubectl rollout status deployment shop')
  })

  it('EM2 a follower panics with an older copy of its data, and is refused without any', () => {
    const follower = 'master-3'
    const newLeader = `$(${etcdctl} member list | grep master-1 | cut -d, -f1)`
    on(c.expectLeader(), `${etcdctl} move-leader ${newLeader}`)
    const exitCode = () => c.sim.machine(follower)?.process('etcd')?.exited.value
    on(follower, 'cp -a /var/lib/etcd/member /var/lib/older')
    c.advance(seconds(5))
    on(follower, 'rm -r /var/lib/etcd/member && mv /var/lib/older /var/lib/etcd/member')
    c.perform({ type: 'crashProcess', machine: follower, process: 'etcd' })
    c.until('etcd panics', () => exitCode() === 2)
    expect(logOf(follower)).toContain('Was the raft log corrupted, truncated, or lost?')

    on(follower, 'rm -r /var/lib/etcd/member')
    c.until('etcd fails to start', () => exitCode() === 1)
    expect(logOf(follower)).toMatch(/member \w+ has already been bootstrapped/)
    const health = type(`ssh master-1 ${etcdctl} endpoint health --cluster`)
    expect(health.stdout.match(/is healthy/g)).toHaveLength(2)
    expect(health.stderr).toContain('https://192.168.0.13:2379 is unhealthy')
  })

  it('EM3 EM4 lose two of three members for good and recover', () => {
    for (const machine of ['master-2', 'master-3'])
      c.perform({ type: 'powerOff', machine, how: 'abrupt' })
    c.advance(seconds(5))
    expect(type(`ssh master-1 ${etcdctl} member list`).stderr).toContain('deadline exceeded')
    expect(on('master-1', `${etcdctl} endpoint status`)).toContain('etcdserver: no leader')
    expect(on('master-1', `${etcdctl} get /registry/minions/worker-1 --consistency=s`)).toContain(
      'k8s\0',
    )

    on('master-1', `sed -i "s/^    - etcd$/&\\n    - --force-new-cluster/" ${manifest}`)
    c.advance(seconds(10))
    on('master-1', `sed -i /force-new-cluster/d ${manifest}`)
    c.advance(seconds(30))
    expect(memberNames()).toBe('master-1\n')
    run('kubectl create configmap recovered')

    c.perform({ type: 'powerOn', machine: 'master-2' })
    c.advance(seconds(12))
    expect(logOf('master-2')).toContain('permanently removed from the cluster')
    expect(c.state.etcdVoterCount).toBe(1)
    expect(c.state.etcd[1]?.nonVoter).toBe('not a member')

    const added = on(
      'master-1',
      `${etcdctl} member add master-2 --learner --peer-urls=https://192.168.0.12:2380`,
    )
    const promote = `ssh master-1 ${etcdctl} member promote ${/^Member +(\w+)/.exec(added)?.[1]}`
    expect(type(promote).stderr).toContain('which is in sync with leader')
    const join = 's/,master-3=.*/\\n    - --initial-cluster-state=existing/'
    on('master-2', `rm -rf /var/lib/etcd/member && sed -i "${join}" ${manifest}`)
    c.advance(seconds(15))
    run(promote)
    expect(memberNames()).toBe('master-1 master-2\n')
    expect(on('master-2', `${etcdctl} get /registry/configmaps/default/recovered`)).toContain(
      'ConfigMap',
    )
    expect(c.state.etcdVoterCount).toBe(2)
  })
})

describe('one master', () => {
  const { c, type, run, on } = start({ masters: 1, workers: 1 })
  const errorOf = (command: string) => type(`ssh master-1 '${command}'`).stderr
  const client = (name: string) => `--cert ${pki}/${name}.crt --key ${pki}/${name}.key`
  const trust = `--cacert ${pki}/etcd/ca.crt`

  it("EC6 etcd's ports refuse strangers", () => {
    const foreign = client('apiserver-kubelet-client')
    const own = client('etcd/healthcheck-client')
    const get = (flags: string) => errorOf(`etcdctl ${flags} get a --command-timeout=1s`)
    expect(get('')).toContain('error reading server preface')
    expect(get(trust)).toContain('tls: certificate required')
    expect(get(`${trust} ${foreign}`)).toContain('tls: unknown certificate authority')
    expect(get(`--cacert ${pki}/ca.crt ${own}`)).toContain('signed by unknown authority')
    expect(get(`${trust} ${own}`)).toBe('')
    for (const port of [2379, 2380]) {
      const curl = `curl -sS ${trust} https://127.0.0.1:${port}/version`
      expect(errorOf(curl)).toContain('alert certificate required')
      expect(errorOf(`${curl} ${foreign}`)).toContain('alert unknown ca')
      expect(on('master-1', `${curl} ${own}`)).toContain('"etcdserver":"3.6.8"')
    }
  })

  it('stores a Secret as protobuf with its plain value, and reads old revisions', () => {
    run('kubectl create secret generic q --from-literal=password=hunter2')
    const stored = run(
      `kubectl exec -n kube-system etcd-master-1 -- ${etcdctl} get /registry/secrets/default/q`,
    )
    expect(stored).toMatch(/^\/registry\/secrets\/default\/q\nk8s\0.*hunter2/s)
    const { header } = JSON.parse(on('master-1', `${etcdctl} put color green -w json`))
    on('master-1', `${etcdctl} put color blue`)
    expect(on('master-1', `${etcdctl} get color --rev=${header.revision}`)).toBe('color\ngreen\n')
  })

  it('ES1 refuses a damaged snapshot, and a directory that is not empty', () => {
    on('master-1', `${etcdctl} snapshot save a.db && head -c 5000 a.db > cut.db`)
    on('master-1', 'sed s/hunter2/hunter3/ a.db > changed.db')
    expect(errorOf('etcdutl snapshot restore cut.db')).toContain('snapshot missing hash')
    expect(errorOf('etcdutl snapshot restore changed.db')).toContain('expected sha256')
    expect(errorOf('etcdutl snapshot status changed.db')).toBe('Error: invalid database\n')
    expect(errorOf('etcdutl snapshot restore a.db --data-dir /var/lib/etcd')).toContain('not empty')
    expect(errorOf('etcdctl snapshot restore a.db --data-dir b')).toContain(
      'unknown flag: --data-dir',
    )
  })

  it('ES3 an API server that outlives a restore to an older revision lists from a stale cache', () => {
    on('master-1', 'cp -a /var/lib/etcd /var/lib/etcd-copy')
    c.advance(seconds(120))
    run('kubectl create configmap later')
    on('master-1', `sed -i "s|path: /var/lib/etcd$|&-copy|" ${manifest}`)
    c.advance(seconds(15))
    expect(run('kubectl get configmaps -o name')).toContain('configmap/later')
    expect(type('kubectl get configmap later').stderr).toContain('NotFound')

    c.perform({ type: 'restart', machine: 'master-1' })
    c.advance(seconds(60))
    expect(c.list(CONFIGMAPS, 'default').map(({ metadata }) => metadata.name)).not.toContain(
      'later',
    )
    c.settle()
  })
})
