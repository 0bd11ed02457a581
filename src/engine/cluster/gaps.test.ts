import { beforeAll, describe, expect, it } from 'vitest'
import { scenario } from '../../testing/scenario/scenario'
import { workstationAt } from '../../testing/workstation/workstation'
import { sampleOf } from '../../tools/test-run/landing'
import { presets, specOf } from '../lab/spec/presets'
import { seconds } from '../sim/time'

it.each(sampleOf(presets, 3))('records no gap while the preset $id boots', (preset) => {
  const spec = specOf(preset, 1)
  const c = scenario({ ...spec, workers: Math.min(spec.workers, 3) })
  c.boot()
  c.advance(seconds(20))
  expect(c.sim.causes.gaps.since()).toEqual([])
})

describe('the gaps of a line', () => {
  const c = scenario({ masters: 1, workers: 1, ingress: true })
  const { type } = workstationAt(c)
  beforeAll(() => c.boot())

  function gapsOf(line: string): string[] {
    const { gaps } = c.sim.causes
    const before = gaps.reachedCount
    type(line)
    c.advance(seconds(10))
    const entries = gaps.since(before).filter(({ action }) => action !== undefined)
    return [...new Set(entries.map(({ handling, kind, name }) => `${handling} ${kind} ${name}`))]
  }

  const withSource = (url: string, command: string) =>
    `echo 'deb ${url} /' > /etc/apt/sources.list.d/kubernetes.list; ${command}`
  const repository = (minor: string) => `https://pkgs.k8s.io/core:/stable:/v${minor}/deb/`

  it.each([
    ['iptables -F 2>/dev/null', 'refused option iptables -F'],
    ['crictl runp pod.json', 'refused program crictl runp'],
    ['crictl ps -v', 'ignored option -v'],
    ['kubeadm --v=5 version', 'ignored option --v'],
    ['apt-cache --names-only policy kubeadm', 'ignored option --names-only'],
    ['apt-mark -s showhold', 'ignored option -s'],
    ['ipset list -s', 'ignored option -s'],
    ['ip -j route', 'ignored option -j'],
    ['etcdctl user list', 'refused program etcdctl user'],
    ['systemctl edit kubelet', 'refused program systemctl edit'],
    ['kubeadm upgrade diff', 'refused program kubeadm upgrade diff'],
    ['kubeadm reset phase preflight -f', 'refused program kubeadm reset phase'],
    ['kubeadm upgrade apply v1.36.4 --dry-run', 'refused option --dry-run'],
    ['apt-get install -y kubeadm=1.36.1-1.1', 'refused package kubeadm=1.36.1-1.1'],
    [
      withSource(repository('1.35'), 'apt-get update; apt-get install -y kubeadm=1.35.0-1.1'),
      'refused package the packages of Kubernetes v1.35',
    ],
    [
      withSource('https://example.com/apt', 'apt-get update'),
      'ignored package the repository https://example.com/apt',
    ],
  ])('has one for %s', (line, gap) => {
    expect(gapsOf(`ssh master-1 "${line}"`)).toEqual([gap])
  })

  it.each([
    'kubeadm upgarde',
    'kubeadm token list --patches x',
    'systemctl strat kubelet',
    'etcdctl gte key',
    withSource('https://apt.kubernetes.io/', 'apt-get update'),
    withSource(repository('1.36'), 'apt-get update; apt-get install -y kubeadm=1.35.0-1.1'),
  ])('has none for %s, which really fails', (line) => {
    expect(gapsOf(`ssh master-1 "${line}"`)).toEqual([])
  })

  it('has the guess that no registry has an image that was only built', () => {
    type('echo FROM nginx | docker build -t ada/demo:1 -')
    expect(gapsOf('kubectl run demo --image ada/demo:1')).toEqual(['guessed image ada/demo:1'])
    type('kubectl delete pod demo')
  })

  it('has what a component ignores or refuses later', () => {
    const annotation = 'nginx.ingress.kubernetes.io/enable-modsecurity=true'
    expect(
      gapsOf(`kubectl create ingress web --class=nginx --rule=/=web:80 --annotation ${annotation}`),
    ).toEqual(['ignored field enable-modsecurity'])
    const spec = { volumes: [{ name: 'data', rbd: { monitors: ['a'], image: 'b' } }] }
    const mount = { name: 'db', image: 'nginx', volumeMounts: [{ name: 'data', mountPath: '/d' }] }
    const overrides = JSON.stringify({ spec: { ...spec, containers: [mount] } })
    expect(gapsOf(`kubectl run db --image=nginx --overrides='${overrides}'`)).toContain(
      'refused field rbd',
    )
  })
})

describe('a cluster with a pod that has no token', () => {
  function play() {
    const c = scenario({ masters: 1, workers: 1, seed: 3 })
    const { type } = workstationAt(c)
    c.boot()
    type(
      `kubectl run p --image nginx --overrides '{"spec":{"automountServiceAccountToken":false}}'`,
    )
    type('kubectl wait pod/p --for condition=Ready')
    for (let count = 0; count < 2; count++) type('tac -b /etc/hosts &>/dev/null')
    type('kubectl exec p -- sh -c "cat -X 2>/dev/null"')
    return { type, gaps: c.sim.causes.gaps }
  }
  let first: ReturnType<typeof play>
  beforeAll(() => {
    first = play()
  })

  it('K32: records the same entries in a second run, and prints them with their places', () => {
    expect(play().gaps.since()).toEqual(first.gaps.since())
    expect(first.type('lab gaps').stdout).toMatch(
      /^Ignored option -b: .* \[outside, 2 times\]\nRefused option -X: .* \[pod default\/p\]\n$/,
    )
  })

  it("has no token's directory in that pod, whose apt reads a piped answer", () => {
    expect(first.type('kubectl exec p -- ls /var/run/secrets').stderr).toContain('No such file')
    const install = 'apt-get update; echo y | apt-get install dnsutils'
    expect(first.type(`kubectl exec p -- sh -c '${install}'`).exitCode).toBe(0)
  })

  it("has the package repository's key without a download, as a guess", () => {
    const url = 'https://pkgs.k8s.io/core:/stable:/v1.36/deb/Release.key'
    expect(first.type(`curl -fs ${url}`).stdout).toContain('BEGIN PGP')
    expect(first.gaps.since().at(-1)).toMatchObject({ handling: 'guessed', name: url })
  })
})
