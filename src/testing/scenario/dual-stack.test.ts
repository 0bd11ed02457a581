import { beforeAll, describe, expect, it } from 'vitest'
import type { Node } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { NODES, PODS } from '#engine/api/resources'
import { seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { availablePods } from './queries'
import { type Scenario, scenario } from './scenario'

let c: Scenario
let type: (line: string) => { readonly stdout: string; readonly stderr: string }

const inPod = (line: string) => type(`kubectl exec client -- ${line}`).stdout
const spec = (name: string, path: string) =>
  type(`kubectl get service ${name} -o jsonpath={.spec.${path}}`).stdout

const apply = (object: object) => {
  const { stderr } = type(`kubectl apply -f - <<EOF\n${JSON.stringify(object)}\nEOF`)
  expect(stderr).not.toMatch(/^error/im)
}

beforeAll(() => {
  c = scenario({ masters: 1, workers: 2, dualStack: true })
  c.boot()
  ;({ type } = workstationAt(c))
  type('kubectl run client --image=nicolaka/netshoot --restart=Never -- sleep 99999')
  type('kubectl create deployment web --image=nginx --replicas=2')
  type('kubectl expose deployment web --port=80 --name=web')
  c.until(
    'all pods are ready',
    () => availablePods(c, 'web').length === 2 && c.list(PODS).every(isReady),
  )
  c.advance(seconds(5))
})

describe('a dual-stack cluster', () => {
  it('has nodes with a pod range and an address of each family', () => {
    const nodes = c.list(NODES) as readonly Node[]
    expect(nodes).toHaveLength(3)
    for (const { spec, status } of nodes) {
      expect(spec.podCIDRs).toEqual([
        expect.stringMatching(/^10\.244\.\d+\.0\/24$/),
        expect.stringMatching(/^fd00:10:244(:\d+)?::\/64$/),
      ])
      expect(spec.podCIDR).toBe(spec.podCIDRs?.[0])
      expect(status.addresses?.map((address) => address.type)).toEqual([
        'InternalIP',
        'InternalIP',
        'Hostname',
      ])
    }
    expect(new Set(nodes.map(({ spec }) => spec.podCIDRs?.[1])).size).toBe(3)
  })

  it('gives pods two addresses, which are visible inside their containers', () => {
    const pod = c.list(PODS).find(({ metadata }) => metadata.name === 'client')
    const [ip = '', ip6 = ''] = pod?.status.podIPs?.map((ip) => ip.ip) ?? []
    expect(ip).toBe(pod?.status.podIP)
    expect(ip6).toMatch(/^fd00:10:244(:\d+)?::\w+$/)
    expect(pod?.status.hostIPs).toHaveLength(2)
    expect(inPod('cat /etc/hosts')).toContain(`${ip}\tclient\n${ip6}\tclient\n`)
    expect(inPod('ip -6 addr show eth0')).toContain(`inet6 ${ip6}/64 scope global`)
    expect(inPod('ip addr')).toMatch(new RegExp(`inet ${ip}/24 [^]*inet6 ${ip6}/64`))
  })

  it('routes traffic between pods over both families', () => {
    const pods = availablePods(c, 'web')
    expect(new Set(pods.map(({ spec }) => spec.nodeName)).size).toBe(2)
    for (const { status } of pods) {
      const [, ip6] = status.podIPs ?? []
      expect(inPod(`curl -s -g http://[${ip6?.ip}]/`)).toContain('Welcome to nginx')
      expect(inPod(`ping -6 -c 1 ${ip6?.ip}`)).toContain('1 received')
      expect(inPod(`curl -s http://${status.podIP}/`)).toContain('Welcome to nginx')
    }
    const [node] = c.list(NODES) as readonly Node[]
    expect(inPod(`ping -c 1 ${node?.status.addresses?.[1]?.address}`)).toContain('1 received')
  })

  it('creates single-stack Services unless they request both families', () => {
    expect(spec('web', 'ipFamilies')).toBe('["IPv4"]')
    expect(spec('web', 'ipFamilyPolicy')).toBe('SingleStack')
    type(`kubectl patch service web -p '{"spec":{"ipFamilyPolicy":"PreferDualStack"}}'`)
    expect(spec('web', 'ipFamilies')).toBe('["IPv4","IPv6"]')
    expect(JSON.parse(spec('web', 'clusterIPs'))).toEqual([
      expect.stringMatching(/^10\.96\./),
      expect.stringMatching(/^fd00:10:96::[\da-f]+$/),
    ])
    c.advance(seconds(5))
    const slices = type('kubectl get endpointslices -l kubernetes.io/service-name=web').stdout
    expect(slices).toMatch(/ IPv4 +80 +10\.244\.\d+\.\d+,10\.244/)
    expect(slices).toMatch(/ IPv6 +80 +fd00:10:244:\S+,fd00:10:244/)
    expect(type('kubectl get endpoints web').stdout).not.toContain('fd00')
  })

  it('routes traffic to Services over both families', () => {
    type('kubectl expose deployment web --port=80 --name=open --type=NodePort')
    type(`kubectl patch service open -p '{"spec":{"ipFamilyPolicy":"RequireDualStack"}}'`)
    c.advance(seconds(5))
    const [ip = '', ip6 = ''] = JSON.parse(spec('open', 'clusterIPs'))
    const port = spec('open', 'ports[0].nodePort')
    const [node] = c.list(NODES) as readonly Node[]
    const [nodeIp, nodeIp6] = node?.status.addresses ?? []
    const endpoints = [`${ip}:80`, `[${ip6}]:80`]
    endpoints.push(`${nodeIp?.address}:${port}`, `[${nodeIp6?.address}]:${port}`)
    for (const endpoint of endpoints) {
      expect(inPod(`curl -s -g http://${endpoint}/`), endpoint).toContain('Welcome to nginx')
    }
    expect(inPod('curl -s -6 open')).toContain('Welcome to nginx')
    expect(inPod('curl -s -4 open')).toContain('Welcome to nginx')
    expect(type('kubectl exec client -- curl -s -S -6 kubernetes').stderr).toContain('(6) Could')
    const described = type('kubectl describe service open').stdout
    expect(described).toMatch(/IP Families: +IPv4,IPv6\n/)
    expect(described).toContain(`IPs:                      ${ip},${ip6}\n`)
  })

  it('is reachable from the internet at both addresses of a node', () => {
    const port = spec('open', 'ports[0].nodePort')
    const [node] = c.list(NODES) as readonly Node[]
    const [nodeIp, nodeIp6] = node?.status.addresses ?? []
    expect(c.request('internet', `http://${nodeIp?.address}:${port}`).status).toBe(200)
    expect(c.request('internet', `http://[${nodeIp6?.address}]:${port}`).status).toBe(200)
  })

  it.each([
    ['dig +short AAAA open.default.svc.cluster.local', /^fd00:10:96::[\da-f]+\n$/],
    ['dig +short A open.default.svc.cluster.local', /^10\.96\.\d+\.\d+\n$/],
    ['dig +short AAAA each.default.svc.cluster.local', /^(fd00:10:244:\S+\n){2}$/],
    ['dig +short AAAA kubernetes.default.svc.cluster.local', /^$/],
    ['nslookup open', /Address: 10\.96\.\d+\.\d+\nName:.*\nAddress: fd00:10:96::/],
    ['getent ahosts open', /^10\.96\.\S+ +STREAM open\.\S+\n(.*\n){2}fd00:10:96::\S+ +STREAM/],
    ['getent ahostsv6 open', /^fd00:10:96::\S+ +STREAM/],
    ['host open', /has address 10\.96.*\n.*has IPv6 address fd00:10:96::/],
  ])('answers the DNS queries of %s', (line, expected) => {
    if (!type('kubectl get service each').stdout) {
      type('kubectl expose deployment web --port=80 --name=each --cluster-ip=None')
      type(`kubectl patch service each -p '{"spec":{"ipFamilyPolicy":"PreferDualStack"}}'`)
      c.advance(seconds(10))
    }
    expect(inPod(line)).toMatch(expected)
  })

  it('has a ServiceCIDR with both ranges, and an IPAddress for an IPv6 cluster IP', () => {
    const [, ip6 = ''] = JSON.parse(spec('open', 'clusterIPs'))
    expect(type('kubectl get servicecidrs').stdout).toMatch(/ 10\.96\.0\.0\/16,fd00:10:96::\/112 /)
    expect(type(`kubectl get ipaddress ${ip6}`).stdout).toContain('services/default/open')
  })

  it('exposes both pod addresses through the downward API', () => {
    apply({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'told' },
      spec: {
        containers: [
          {
            name: 'c',
            image: 'busybox',
            command: ['sleep', '99999'],
            env: [{ name: 'IPS', valueFrom: { fieldRef: { fieldPath: 'status.podIPs' } } }],
          },
        ],
      },
    })
    c.until('it runs', () => c.list(PODS).every(isReady))
    expect(type(`kubectl exec told -- sh -c 'echo $IPS'`).stdout).toMatch(
      /^10\.244\.\d+\.\d+,fd00:10:244:\S+\n$/,
    )
  })

  it('routes to an IPv6-only Service with manually created Endpoints', () => {
    const [pod] = availablePods(c, 'web')
    const metadata = { name: 'by-hand' }
    const ports = [{ port: 80 }]
    const addresses = [{ ip: pod?.status.podIPs?.[1]?.ip }]
    apply({ apiVersion: 'v1', kind: 'Service', metadata, spec: { ipFamilies: ['IPv6'], ports } })
    apply({ apiVersion: 'v1', kind: 'Endpoints', metadata, subsets: [{ addresses, ports }] })
    c.advance(seconds(10))
    expect(inPod('curl -s by-hand')).toContain('Welcome to nginx')
    expect(inPod('getent hosts by-hand')).toMatch(/^fd00:10:96::/)
  })

  it("applies a NetworkPolicy's ipBlock to its own family only", () => {
    const ingress = [{ from: [{ ipBlock: { cidr: 'fd00:10:244::/56' } }] }]
    apply({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'six' },
      spec: { podSelector: { matchLabels: { app: 'web' } }, ingress },
    })
    c.advance(seconds(5))
    expect(inPod('curl -s -m 2 -6 open')).toContain('Welcome to nginx')
    expect(inPod('curl -s -m 2 -4 open')).toBe('')
    type('kubectl delete networkpolicy six')
    c.advance(seconds(5))
  })

  it("shows both families in a machine's addresses, routes and iptables rules", () => {
    const at = (line: string) => type(`ssh worker-1\n${line}\nexit`).stdout
    const [, ip6 = ''] = JSON.parse(spec('open', 'clusterIPs'))
    expect(at('ip addr show eth0')).toContain('inet6 fd00:192:168::101/64 scope global')
    expect(at('ip -6 route')).toMatch(/^fd00:10:244:\d+::\/64 via fd00:192:168::102 dev eth0/m)
    expect(at('ip6tables-save -t nat')).toMatch(
      new RegExp(`-A KUBE-SERVICES -d ${ip6}/128 -p tcp .*default/open cluster IP`),
    )
    expect(at('ip6tables -t nat -S')).not.toContain('10.96.')
    expect(at('iptables-save')).not.toContain('fd00')
  })

  it.each([
    ['ipvs', 'ipvsadm -Ln', (ip: string) => `TCP  [${ip}]:80 rr\n  -> [fd00:10:244:`],
    [
      'nftables',
      'nft list table ip6 kube-proxy',
      (ip: string) => `${ip} . tcp . 80 : goto service`,
    ],
  ])("supports both families in kube-proxy's %s mode", (mode, program, expectedFor) => {
    const get = 'kubectl -n kube-system get configmap kube-proxy -o yaml'
    type(`${get} | sed 's/mode: .*$/mode: ${mode}/' | kubectl apply -f -`)
    type('kubectl -n kube-system rollout restart daemonset kube-proxy')
    c.advance(seconds(60))
    const [, ip6 = ''] = JSON.parse(spec('open', 'clusterIPs'))
    expect(type(`ssh worker-1\n${program}\nexit`).stdout).toContain(expectedFor(ip6))
    expect(inPod(`curl -s -g http://[${ip6}]/`)).toContain('Welcome to nginx')
  })

  it('resolves an IPv6 address in a reverse lookup', () => {
    const [, ip6 = ''] = JSON.parse(spec('open', 'clusterIPs'))
    expect(inPod(`dig +short -x ${ip6}`)).toBe('open.default.svc.cluster.local.\n')
    expect(inPod(`nslookup ${ip6}`)).toContain('ip6.arpa\tname = open.default.svc.cluster.local.')
  })
})

it("a cloud instance's Node keeps both of its addresses", () => {
  const lab = scenario({ masters: 1, workers: 2, hosted: true, provider: 'cloud', dualStack: true })
  lab.boot()
  lab.advance(seconds(60))
  for (const { status, spec } of lab.list(NODES) as readonly Node[]) {
    expect(spec.providerID).toBeDefined()
    expect(status.addresses?.map(({ address }) => address)).toEqual([
      expect.stringMatching(/^192\.168\./),
      expect.stringMatching(/^fd00:192:168::/),
      expect.stringMatching(/^(?!\d|fd00)/),
    ])
  }
})
