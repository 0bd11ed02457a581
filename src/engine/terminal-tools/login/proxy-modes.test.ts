import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { seconds } from '../../sim/time'

const lab = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(lab)
const runOnWorker = (line: string) => type(`ssh worker-1\n${line}\nexit`).stdout

/**
 * Switches kube-proxy's mode as an administrator would: edits its ConfigMap and restarts the
 * DaemonSet.
 */
function switchMode(mode: string): void {
  const get = 'kubectl -n kube-system get configmap kube-proxy -o yaml'
  type(`${get} | sed 's/mode: .*$/mode: ${mode}/' | kubectl apply -f -`)
  type('kubectl -n kube-system rollout restart daemonset kube-proxy')
  lab.advance(seconds(60))
}

const ipOf = (name: string) =>
  type(`kubectl get service ${name} -o jsonpath='{.spec.clusterIP}'`).stdout
const webPodIps = () =>
  type(`kubectl get pods -l app=web -o jsonpath='{.items[*].status.podIP}'`)
    .stdout.split(' ')
    .sort()
/** Pings an IP address once from the worker, and returns the reply count that `ping` prints. */
const pingReplies = (ip: string) => / (\d+) received/.exec(runOnWorker(`ping -c 1 -W 1 ${ip}`))?.[1]

const loadBalancerSpec = {
  type: 'LoadBalancer',
  loadBalancerSourceRanges: ['198.51.100.0/24', '192.168.0.0/16'],
  externalTrafficPolicy: 'Local',
}

beforeAll(() => {
  lab.boot()
  type('kubectl create deployment web --image=nginx --replicas=2')
  type('kubectl expose deployment web --port=80 --type=NodePort')
  const overrides = JSON.stringify({ spec: loadBalancerSpec })
  type(`kubectl expose deployment web --name=front --port=80 --overrides='${overrides}'`)
  const status = JSON.stringify({ status: { loadBalancer: { ingress: [{ ip: '203.0.113.7' }] } } })
  type(`kubectl patch service front --subresource=status -p '${status}'`)
  type('kubectl create service clusterip nobody --tcp=80')
  lab.advance(seconds(20))
})

it('kube-proxy starts in iptables mode, with a firewall chain for loadBalancerSourceRanges', () => {
  expect(runOnWorker('curl -s localhost:10249/proxyMode')).toBe('iptables')
  expect(pingReplies(ipOf('web'))).toBe('0')
  const rules = runOnWorker('iptables-save')
  const [, firewall = ''] = /-d 203\.0\.113\.7\/32 .* -j (KUBE-FW-\w{16})$/m.exec(rules) ?? []
  const externalChain = firewall.replace('FW', 'EXT')
  expect(rules.match(new RegExp(`^-A ${firewall} .*$`, 'gm'))).toEqual([
    ...['198.51.100.0/24', '192.168.0.0/16', '203.0.113.7/32'].map(
      (range) =>
        `-A ${firewall} -s ${range} -m comment --comment "default/front loadbalancer IP" -j ${externalChain}`,
    ),
    `-A ${firewall} -m comment --comment "other traffic to default/front will be dropped by KUBE-PROXY-FIREWALL"`,
  ])
  expect(rules).toContain(
    `-A KUBE-PROXY-FIREWALL -d 203.0.113.7/32 -p tcp -m comment --comment "default/front traffic not accepted by ${firewall}" -m tcp --dport 80 -j DROP`,
  )
  expect(runOnWorker('nft list table ip nat')).toContain(
    `chain ${firewall} {\n\t\tip saddr 198.51.100.0/24`,
  )
  expect(runOnWorker('ipvsadm -Ln').split('\n')).toHaveLength(4)
})

it('/healthz fails while the node is about to be deleted', () => {
  const health = () => runOnWorker('curl -si localhost:10256/healthz').split('\n')
  expect(health()[0]).toContain('200 OK')
  type('kubectl taint node worker-1 ToBeDeletedByClusterAutoscaler=1:NoSchedule')
  lab.advance(seconds(2))
  expect(health()[0]).toContain('503 Service Unavailable')
  expect(health().at(-1)).toContain('"nodeEligible":false,"healthy":true,"status":{"IPv4":')
  expect(runOnWorker('curl -s -o /dev/null -w "%{http_code}" localhost:10256/livez')).toBe('200')
  type('kubectl taint node worker-1 ToBeDeletedByClusterAutoscaler-')
  lab.advance(seconds(2))
  expect(health()[0]).toContain('200 OK')
})

it('IPVS mode creates virtual servers and binds their addresses to the machine', () => {
  switchMode('ipvs')
  const web = ipOf('web')
  expect(runOnWorker('curl -s localhost:10249/proxyMode')).toBe('ipvs')
  expect(runOnWorker('cat /var/log/containers/kube-proxy-*')).toContain('Using ipvs Proxier')
  expect(runOnWorker('df; mount')).not.toContain('/var/log')
  expect(runOnWorker('curl -s localhost:10249/metrics')).toMatch(/_service_changes_total [1-9]/)
  expect(runOnWorker('curl -s 192.168.1.1:10249/metrics; echo $?')).toBe('7\n')
  expect(pingReplies(web)).toBe('1')
  for (let i = 0; i < 4; i++) expect(runOnWorker(`curl -s ${web}`)).toContain('Welcome to nginx!')
  const table = runOnWorker('ipvsadm -Ln')
  const servers = webPodIps().map(
    (ip) => `  -> ${`${ip}:80`.padEnd(28)} Masq    1      0          2         \n`,
  )
  expect(table).toContain(`TCP  ${web}:80 rr\n${servers.join('')}`)
  expect(runOnWorker('ipvsadm -lnc').match(/TIME_WAIT/g)).toHaveLength(4)
  expect(runOnWorker(`ipvsadm -Ln --stats | grep ${web}`)).toMatch(/:80 +4 +8 +8 +0 +\d+\n$/)
  const wrongPort = lab.request('worker-1', `http://${web}:81`)
  expect(wrongPort.hops?.at(-1)).toMatchObject({ fault: 'no port', ports: ['80'] })
  expect(runOnWorker('ip addr show kube-ipvs0')).toContain(
    `    inet ${web}/32 scope global kube-ipvs0\n`,
  )
  expect(runOnWorker('ipset list KUBE-CLUSTER-IP')).toMatch(
    new RegExp(`^Name: KUBE-CLUSTER-IP\nType: hash:ip,port\n[^]*\n${web},tcp:80\n`),
  )
  const rules = runOnWorker('iptables-save -t nat')
  expect(rules).toContain('-m set --match-set KUBE-CLUSTER-IP dst,dst -j ACCEPT')
  // The chains of iptables mode remain until they are cleaned up, but KUBE-SERVICES no longer jumps
  // to them.
  expect(rules).toMatch(/^-A KUBE-SVC-/m)
  expect(rules).not.toMatch(/^-A KUBE-SERVICES .* -j KUBE-SVC-/m)
  expect(type('kubectl get events').stdout).toContain('IPVSDeprecation')
})

/** Runs `kube-proxy --cleanup` in a pod on the worker. */
function cleanUp(): void {
  const image = 'registry.k8s.io/kube-proxy:v1.36.3'
  const containers = [{ name: 'clean', image, command: ['kube-proxy', '--cleanup'] }]
  const spec = { hostNetwork: true, nodeName: 'worker-1', restartPolicy: 'Never', containers }
  const overrides = JSON.stringify({ spec })
  type(`kubectl -n kube-system run clean --image=${image} --overrides='${overrides}'`)
  lab.advance(seconds(60))
  expect(type('kubectl -n kube-system get pod clean').stdout).toContain('Completed')
}

it('IPVS addresses remain after a switch to iptables mode, but not after a switch to nftables mode', () => {
  switchMode('iptables')
  expect(runOnWorker('curl -s localhost:10249/proxyMode')).toBe('iptables')
  expect(pingReplies(ipOf('web'))).toBe('1')
  expect(runOnWorker(`curl -s ${ipOf('web')}`)).toContain('Welcome to nginx!')
  cleanUp()
  expect(pingReplies(ipOf('web'))).toBe('0')
  expect(runOnWorker(`curl -s ${ipOf('web')}`)).toContain('Welcome to nginx!')
  switchMode('ipvs')
  switchMode('nftables')
  expect(pingReplies(ipOf('web'))).toBe('0')
  expect(type('ssh worker-1 ip addr show kube-ipvs0').stderr).toBe(
    'Device "kube-ipvs0" does not exist.\n',
  )
  expect(runOnWorker('iptables-save')).not.toContain('KUBE-SERVICES')
})

it('nftables mode creates a kube-proxy table', () => {
  const [web, withoutEndpoints] = [ipOf('web'), ipOf('nobody')]
  expect(runOnWorker('nft list tables')).toContain('table ip kube-proxy\n')
  const rules = runOnWorker('nft list table ip kube-proxy')
  // The chain name is a hash of the Service port, so it is the same in every cluster.
  expect(rules).toContain(
    '10.96.0.1 . tcp . 443 : goto service-2QRHZV4L-default/kubernetes/tcp/https',
  )
  const [, chain = ''] = new RegExp(`${web} \\. tcp \\. 80 : goto (\\S+?),?\n`).exec(rules) ?? []
  const chainText = runOnWorker(`nft list chain ip kube-proxy ${chain}`)
  const [first, second] = webPodIps()
  expect(chainText).toMatch(
    new RegExp(`mod 2 vmap { 0 : goto \\S+__${first}/80, 1 : goto \\S+__${second}/80 }`),
  )
  expect(rules).toContain(
    `${withoutEndpoints} . tcp . 80 comment "default/nobody:80" : goto reject-chain`,
  )
  expect(rules).toContain('ip saddr != { 198.51.100.0/24, 192.168.0.0/16, 203.0.113.7 } drop')
  expect(runOnWorker(`curl -s ${web}`)).toContain('Welcome to nginx!')
  const wrongPort = type(`ssh worker-1 curl -sS --connect-timeout 2 ${web}:81`)
  expect(wrongPort.stderr).toContain('Could not connect to server')
})

it('kube-proxy fails to start in an unknown mode and logs the reason', () => {
  switchMode('iptable')
  const pods = type('kubectl -n kube-system get pods').stdout
  const [, broken = ''] = /^(kube-proxy-\w+) .* (Error|CrashLoopBackOff) /m.exec(pods) ?? []
  expect(type(`kubectl -n kube-system logs ${broken}`).stdout).toContain(
    'KubeProxyConfiguration.Mode.ProxyMode: Invalid value: \\"iptable\\": must be iptables, ipvs, nftables or blank',
  )
  // The rules from the previous kube-proxy still route traffic.
  expect(runOnWorker(`curl -s ${ipOf('web')}`)).toContain('Welcome to nginx!')
})
