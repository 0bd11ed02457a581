import { beforeAll, describe, expect, it } from 'vitest'
import { isReady } from '#engine/api/machinery/conditions'
import { CONFIGMAPS, DEPLOYMENTS, PODS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { availablePods } from './queries'
import { type Scenario, scenario } from './scenario'

let c: Scenario
let type: (line: string) => { readonly stdout: string; readonly stderr: string }

const inPod = (line: string) => type(`kubectl exec client -- ${line}`)
const serversOf = (lab: Scenario) =>
  lab.list(PODS, 'kube-system').filter(({ metadata }) => metadata.name.startsWith('coredns-'))

beforeAll(() => {
  c = scenario()
  c.boot()
  ;({ type } = workstationAt(c))
  type('kubectl run client --image=nicolaka/netshoot --restart=Never -- sleep 99999')
  type('kubectl create deployment web --image=nginx --replicas=2')
  type('kubectl expose deployment web --port=80 --name=web')
  type('kubectl expose deployment web --port=80 --name=each --cluster-ip=None')
  type('kubectl create service externalname alias --external-name=web.default.svc.cluster.local')
  c.until(
    'all pods are ready',
    () => availablePods(c, 'web').length === 2 && serversOf(c).every(isReady),
  )
  c.advance(seconds(5))
})

it('nginx finds a new address only with a resolver, or after a reload', () => {
  const api = 'api.default.svc.cluster.local'
  const resolver = 'resolver kube-dns.kube-system valid=20s;'
  const config = `upstream api { server api; }
    upstream live { zone z 64k; ${resolver} server ${api} resolve; }
    server { proxy_connect_timeout 1s; set $full ${api}; set $short api.default;
      location /upstream { proxy_pass http://api/; }
      location /resolve { proxy_pass http://live/; }
      location /variable { ${resolver} proxy_pass http://$full/; }
      location /short { ${resolver} proxy_pass http://$short/; }
      location /none { proxy_pass http://$full/; } }`
  const run = (line: string) => type(line).stdout
  const exec = (line: string) => run(`kubectl exec front -- ${line}`)
  const statuses = (...paths: string[]) =>
    paths.map((path) => Number(exec(`curl -so /dev/null -w '%{http_code}' localhost/${path}`)))
  run('kubectl run api --image=nginx --port=80 --expose; kubectl run front --image=nginx; sleep 10')
  run(`echo '${config}' | kubectl exec -i front -- tee /etc/nginx/conf.d/default.conf`)
  exec('nginx -s reload; sleep 1')
  expect(statuses('upstream', 'variable', 'short', 'none')).toEqual([200, 200, 502, 502])
  expect(run('kubectl logs front')).toContain(`no resolver defined to resolve ${api}`)
  run('kubectl delete service api; kubectl expose pod api; sleep 2')
  expect(statuses('variable')).toEqual([504])
  // A kept connection outlives its Service, until it has been idle for a minute.
  expect(statuses('upstream')).toEqual([200])
  c.advance(seconds(61))
  expect(statuses('upstream', 'variable', 'resolve')).toEqual([504, 200, 200])
  exec('nginx -s reload; sleep 1')
  expect(statuses('upstream')).toEqual([200])
})

describe("the cluster's CoreDNS pods", () => {
  it('are installed as by kubeadm, and run on different nodes', () => {
    const pods = serversOf(c)
    expect(pods).toHaveLength(2)
    expect(new Set(pods.map(({ spec }) => spec.nodeName)).size).toBe(2)
    expect(type('kubectl -n kube-system get service kube-dns --no-headers').stdout).toMatch(
      /^kube-dns +ClusterIP +10.96.0.10 +<none> +53\/UDP,53\/TCP,9153\/TCP/,
    )
    expect(type('kubectl -n kube-system logs -l k8s-app=kube-dns').stdout).toMatch(
      /^maxprocs.*\n\.:53\n\[INFO\] plugin\/reload: Running configuration SHA512 = [\da-f]{128}\nCoreDNS-1\.\d+\.\d+\nlinux\/amd64, go/,
    )
    expect(inPod('curl -s kube-dns.kube-system:9153/metrics').stdout).toContain('build_info')
    // Either CoreDNS pod may have received the query, so read the metrics of both.
    const metrics = pods.map(({ status }) => inPod(`curl -s ${status.podIP}:9153/metrics`).stdout)
    expect(metrics.join('')).toContain('coredns_dns_requests_total')
  })

  it.each([
    ['dig +short web.default.svc.cluster.local', /^10\.96\.\d+\.\d+\n$/],
    ['dig +short each.default.svc.cluster.local', /^(10\.244\.\d+\.\d+\n){2}$/],
    ['dig +search +short web', /^10\.96\./],
    ['dig +short alias.default.svc.cluster.local', /^web\.default\.svc\.cluster\.local\.\n10\.96/],
    ['dig +short -x 10.96.0.10', /^kube-dns\.kube-system\.svc\.cluster\.local\.\n$/],
    ['dig +short 10-1-2-3.default.pod.cluster.local', /^10\.1\.2\.3\n$/],
    ['dig +short TXT dns-version.cluster.local', /^"1\.1\.0"\n$/],
    ['dig +short SRV _https._tcp.kubernetes.default.svc.cluster.local', /^0 100 443 kubernetes\./],
    ['dig AAAA web.default.svc.cluster.local', /status: NOERROR.*\n.*ANSWER: 0, AUTHORITY: 1/],
    ['dig none.default.svc.cluster.local', /status: NXDOMAIN/],
    ['dig @8.8.8.8 worker-1', /status: NXDOMAIN/],
    [
      'nslookup a.203.0.113.7.nip.io 1.1.1.1',
      /Non-authoritative answer:\n.*\nAddress: 203\.0\.113\.7/,
    ],
    ['dig +short worker-1', /^192\.168\.1\.1\n$/],
    ['dig +short shop.203.0.113.7.nip.io', /^203\.0\.113\.7\n$/],
    ['nslookup web', /#53\n\nName:\tweb\.default\.svc\.cluster\.local\nAddress: 10\.96/],
    ['getent hosts web', /^10\.96\.\S+ +web\.default\.svc\.cluster\.local\n$/],
    ['host web', /^web\.default\.svc\.cluster\.local has address 10\.96/],
    ['curl -s web.default', /Welcome to nginx/],
    ['ping -c 1 none', /^$/],
  ])('answer the queries of %s', (line, expected) => {
    expect(inPod(line).stdout).toMatch(expected)
  })

  it('reload a changed Corefile, and keep the old one if the new one is invalid', () => {
    const { data } = c.get(CONFIGMAPS, 'kube-system/coredns') ?? c.fail('no ConfigMap')
    const change = (from: string, to: string) => {
      const Corefile = data?.Corefile?.replace(from, to) ?? ''
      c.patch(CONFIGMAPS, 'kube-system/coredns', { data: { Corefile } })
    }
    change(
      'errors',
      'errors\n    log\n    hosts {\n      10.9.9.9 printer\n      fallthrough\n    }',
    )
    expect(inPod('dig +short printer').stdout).toBe('')
    c.advance(minutes(2))
    expect(inPod('dig +short printer').stdout).toBe('10.9.9.9\n')
    const logs = () => type('kubectl -n kube-system logs -l k8s-app=kube-dns --tail=-1').stdout
    expect(logs()).toMatch(/"A IN printer\. udp \d+ false 1232" NOERROR qr,aa,rd \d+ 0\.\d+s\n/)
    change('errors', 'errors\n    bind 127.0.0.1')
    c.advance(minutes(2))
    expect(inPod('dig web').stdout).toContain('10.96.0.10#53: connection refused')
    change('errors', 'errors\n    hosts {\n      10.9.9.9 printer\n      fallthrough\n    }')
    c.advance(minutes(2))
    change('errors', 'erors')
    c.advance(minutes(2))
    expect(logs()).not.toContain('Kubarium')
    const why = "/etc/coredns/Corefile:2 - Error during parsing: Unknown directive 'erors'"
    expect(logs()).toContain(`[ERROR] plugin/reload: Corefile changed but reload failed: ${why}`)
    expect(inPod('dig +short printer').stdout).toBe('10.9.9.9\n')
    type('kubectl -n kube-system delete pod -l k8s-app=kube-dns')
    c.advance(seconds(30))
    expect(logs()).toContain(`\n${why}\n`)
    expect(type('kubectl -n kube-system get pods').stdout).toMatch(
      /coredns-\S+ +0\/1 +(CrashLoopBackOff|Error)/,
    )
    change('errors', 'errors')
    c.until('the CoreDNS pods have recovered', () => serversOf(c).every(isReady), minutes(10))
  })

  it('break only name resolution when they are scaled to zero', () => {
    const ip = inPod('dig +short web.default.svc.cluster.local').stdout.trim()
    c.patch(DEPLOYMENTS, 'kube-system/coredns', { spec: { replicas: 0 } })
    c.until('the CoreDNS pods are deleted', () => serversOf(c).length === 0)
    c.advance(seconds(3))
    expect(inPod('dig web').stdout).toContain(';; no servers could be reached')
    expect(inPod('ping -c 1 web').stderr).toContain('web: Try again')
    expect(inPod('curl -sS web').stderr).toContain('curl: (6) Could not resolve host: web')
    expect(inPod(`curl -s ${ip}`).stdout).toContain('Welcome to nginx')
    c.patch(DEPLOYMENTS, 'kube-system/coredns', { spec: { replicas: 2 } })
    c.until(
      'the CoreDNS pods are ready',
      () => serversOf(c).length === 2 && serversOf(c).every(isReady),
    )
    c.advance(seconds(3))
    expect(inPod('curl -s web').stdout).toContain('Welcome to nginx')
  })
})

describe('a pod', () => {
  const run = (name: string, command: string, spec: object) => {
    const containers = [{ name: 'c', image: 'busybox:1.36', command: ['sh', '-c', command] }]
    const metadata = { name }
    c.apply({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata,
      spec: { containers, restartPolicy: 'Never', ...spec },
    } as never)
    c.until(`${name} is over`, () =>
      /Succeeded|Failed/.test(c.get(PODS, `default/${name}`)?.status.phase ?? ''),
    )
    return type(`kubectl logs ${name}`).stdout
  }

  it.each([
    [
      'own-hosts',
      'wget -T 3 -qO- http://shop 2>&1',
      { hostAliases: [{ ip: 'WEB', hostnames: ['shop'] }] },
      /Welcome/,
    ],
    [
      'own-machine',
      'nslookup web.default.svc.cluster.local',
      { dnsPolicy: 'Default' },
      /192.168.0.1:53\n\n.*NXDOMAIN/,
    ],
    [
      'own-search',
      'nslookup kube-dns',
      { dnsConfig: { searches: ['kube-system.svc.cluster.local'] } },
      /Name:\tkube-dns.kube-system.svc.cluster.local\nAddress: 10.96.0.10/,
    ],
    [
      'own-server',
      'nslookup web.default.svc.cluster.local',
      { dnsPolicy: 'None', dnsConfig: { nameservers: ['10.96.0.10'] } },
      /Address: 10.96/,
    ],
  ])('%s resolves names according to its DNS settings', (name, command, spec, expected) => {
    const web = inPod('dig +short web.default.svc.cluster.local').stdout.trim()
    expect(run(name, command, JSON.parse(JSON.stringify(spec).replace('WEB', web)))).toMatch(
      expected,
    )
  })
})
