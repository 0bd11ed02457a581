import { describe, expect, it } from 'vitest'
import { onDisk } from '../../../testing/fixtures/machine-disk'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import type { Pod } from '../../api/generated/core-v1'
import { defaultSpec } from '../../lab/spec/spec'
import type { Containerd } from '../../node/runtime/containerd'
import { journalPath } from '../../node/runtime/machine-system'
import { minutes, seconds } from '../../sim/time'
import { parsePlainYaml } from '../../std/plain-yaml'
import { masterManifests } from './manifests'

const fileOf = (program: string) => `/etc/kubernetes/manifests/${program}.yaml`

/** Edits a component's static pod manifest on a master's disk. */
function edit(c: Scenario, master: string, program: string, change: (text: string) => string) {
  const machine = c.cluster.machine(master)
  if (!machine) throw new Error(`no machine ${master}`)
  onDisk(c.cluster.sim, machine, (files) => {
    const read = files.read(fileOf(program))
    if (!read.ok) throw new Error(read.error)
    files.write(fileOf(program), change(read.value))
  })
}

const withFlag = (program: string, flag: string) => (text: string) =>
  text.replace(`    - ${program}\n`, `    - ${program}\n    - ${flag}\n`)

function podOf(c: Scenario, name: string): Pod | undefined {
  return c.cluster.objects().find(({ metadata }) => metadata.name === name) as Pod | undefined
}

/** The log lines of the newest container of a control plane pod. */
function logOf(c: Scenario, master: string, program: string): string[] {
  const runtime = c.cluster.machine(master)?.process('containerd')?.program as Containerd
  const uids = runtime.uidsOf('kube-system', `${program}-${master}`)
  const last = runtime.pod(uids.at(-1) ?? '').containers.at(-1)
  return (runtime.logs(last?.id ?? '') ?? []).map(({ text }) => text)
}

const stateOf = (c: Scenario, master: string, program: string) =>
  c.cluster.machine(master)?.process(program)?.status

describe("the control plane's static pod manifests", () => {
  it('can be parsed by the fast YAML parser', () => {
    for (const text of Object.values(masterManifests(defaultSpec, 1))) {
      expect(parsePlainYaml(text)).toMatchObject({ kind: 'Pod' })
    }
  })

  it("give etcd kubeadm's feature gate and progress interval", () => {
    expect(masterManifests(defaultSpec, 1).etcd).toMatch(
      /InitialCorruptCheck=true.*notify-interval=5s/s,
    )
  })

  it('crash a component if a flag is unknown, and restore it once they are fixed', () => {
    const c = scenario({ workers: 1 })
    c.boot()
    c.settle()
    let before = ''
    edit(c, 'master-2', 'kube-apiserver', (text) => {
      before = text
      return withFlag('kube-apiserver', '--foo=1')(text)
    })
    c.advance(minutes(1))
    expect(logOf(c, 'master-2', 'kube-apiserver')).toEqual(['Error: unknown flag: --foo'])
    expect(stateOf(c, 'master-2', 'kube-apiserver')).not.toBe('running')
    // The kubelet can't report the crashes without its API server.
    const [container] = podOf(c, 'kube-apiserver-master-2')?.status?.containerStatuses ?? []
    expect(container?.restartCount).toBe(0)
    edit(c, 'master-2', 'kube-apiserver', () => before)
    c.advance(seconds(30))
    expect(stateOf(c, 'master-2', 'kube-apiserver')).toBe('running')
    c.settle()
  })

  it('enable and disable admission plugins', () => {
    const c = scenario({ masters: 1, workers: 1 })
    c.boot()
    edit(c, 'master-1', 'kube-apiserver', (text) =>
      withFlag(
        'kube-apiserver',
        '--disable-admission-plugins=ServiceAccount',
      )(text.replace('=NodeRestriction', '=NodeRestriction,AlwaysPullImages')),
    )
    c.advance(minutes(1))
    c.apply(`apiVersion: v1
kind: Pod
metadata: {name: bare, namespace: default}
spec: {containers: [{name: c, image: "nginx:1.27"}]}
`)
    c.advance(seconds(10))
    const { spec } = podOf(c, 'bare') as Pod
    expect(spec.containers[0]).toMatchObject({ imagePullPolicy: 'Always' })
    expect(spec.volumes).toBeUndefined()
  })

  it('cause a kubelet error in the systemd journal when they are malformed', () => {
    const c = scenario({ masters: 1, workers: 0 })
    c.boot()
    edit(c, 'master-1', 'kube-scheduler', (text) => text.replace('kind: Pod', 'kind Pod'))
    c.advance(seconds(25))
    const machine = c.cluster.machine('master-1')
    const journal = machine && onDisk(c.cluster.sim, machine, (files) => files.read(journalPath))
    expect(journal?.ok && journal.value).toMatch(
      /^\w{3} \d\d [\d:]{8} master-1 kubelet\[\d+\]: E\d{4} .* file.go:187\] "Could not process manifest file" err=/m,
    )
    expect(stateOf(c, 'master-1', 'kube-scheduler')).not.toBe('running')
  })

  it.each([
    ['kube-apiserver', '--secure-port=abc', 'strconv.ParseInt: parsing "abc": invalid syntax'],
    ['kube-apiserver', '--client-ca-file=/etc/kubernetes/pki/ca.cert', 'no such file or directory'],
    ['kube-apiserver', '--enable-admission-plugins=Foo', 'plugin \\"Foo\\" is unknown'],
    ['kube-controller-manager', '--controllers=foo', 'is not in the list of known controllers'],
    ['kube-scheduler', '--kubeconfig=/etc/kubernetes/schduler.conf', 'command failed'],
    ['etcd', '--data=/x', 'flag provided but not defined: -data'],
  ])('%s exits because of %s', (program, flag, message) => {
    const c = scenario({ workers: 1 })
    c.boot()
    edit(c, 'master-3', program, (text) => {
      const [name] = flag.split('=')
      const others = text.split('\n').filter((line) => !line.includes(`- ${name}=`))
      return withFlag(program, flag)(others.join('\n'))
    })
    const hasLogged = () => logOf(c, 'master-3', program).join('\n').includes(message)
    c.until('the component logs why it exited', hasLogged, minutes(1))
    expect(stateOf(c, 'master-3', program)).not.toBe('running')
  })
})
