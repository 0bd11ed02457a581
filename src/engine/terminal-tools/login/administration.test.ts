import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { seconds } from '../../sim/time'

const lab = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(lab)
const runOn = (machine: string, line: string) => type(`ssh ${machine}\n${line}\nexit`).stdout

beforeAll(() => {
  lab.boot()
  type('kubectl create deployment web --image=nginx --replicas=2')
  type('kubectl expose deployment web --port=80 --type=NodePort')
  lab.advance(seconds(20))
})

it("names a Service's iptables chains as kube-proxy does, and routes through them to its pods", () => {
  const rules = runOn('worker-1', 'iptables-save -t nat').split('\n')
  const api = rules.find((line) => line.includes('"default/kubernetes:https cluster IP"')) ?? ''
  expect(api).toBe(
    '-A KUBE-SERVICES -d 10.96.0.1/32 -p tcp -m comment --comment "default/kubernetes:https cluster IP" -m tcp --dport 443 -j KUBE-SVC-NPX46M4PTMTKRN6Y',
  )
  const jumpsFrom = (chain: string, substring: string) =>
    rules.flatMap((line) =>
      line.startsWith(`-A ${chain} `) && line.includes(substring)
        ? [/ -j (\S+)/.exec(line)?.[1] as string]
        : [],
    )
  const [externalChain = ''] = jumpsFrom('KUBE-NODEPORTS', '"default/web"')
  expect(externalChain).toMatch(/^KUBE-EXT-[A-Z2-7]{16}$/)
  const [mark, service = ''] = jumpsFrom(externalChain, '')
  expect(mark).toBe('KUBE-MARK-MASQ')
  const endpoints = jumpsFrom(service, ' -> ')
  expect(endpoints).toHaveLength(2)
  const ips = type(`kubectl get pods -l app=web -o jsonpath='{.items[*].status.podIP}'`).stdout
  const targets = endpoints.map(
    (chain) =>
      /--to-destination (\S+):80/.exec(
        rules.find((r) => r.startsWith(`-A ${chain} -p`)) ?? '',
      )?.[1],
  )
  expect(targets.sort()).toEqual(ips.split(' ').sort())
})

it('lists iptables rules, and rejects traffic to a Service without endpoints', () => {
  const [heading, ...rows] = runOn('worker-1', 'iptables -t nat -nL KUBE-MARK-MASQ').split('\n')
  expect(heading).toMatch(/^Chain KUBE-MARK-MASQ \(\d+ references\)$/)
  expect(rows).toEqual([
    'target     prot opt source               destination         ',
    'MARK       all  --  0.0.0.0/0            0.0.0.0/0            MARK or 0x4000',
    '',
  ])
  type('kubectl create service clusterip nobody --tcp=80')
  lab.advance(seconds(5))
  expect(runOn('worker-1', 'iptables -S KUBE-SERVICES')).toMatch(
    /--comment "default\/nobody:80 has no endpoints" -m tcp --dport 80 -j REJECT /,
  )
})

it('routes external traffic only to local pods with externalTrafficPolicy Local', () => {
  const expose = 'kubectl expose deployment web --name=near --port=80 --type=NodePort'
  type(`${expose} --overrides='{"spec":{"externalTrafficPolicy":"Local"}}'`)
  lab.advance(seconds(5))
  const rules = runOn('worker-1', 'iptables-save -t nat')
  const [, local = ''] = /^-A KUBE-EXT-\w+ -j (KUBE-SVL-\w+)$/m.exec(rules) ?? []
  expect(rules.match(new RegExp(`^-A ${local} .*-j KUBE-SEP-`, 'gm'))).toHaveLength(2)
  expect(runOn('master-1', 'iptables-save')).toContain('"default/near has no local endpoints"')
})

it('shows the routes to pod ranges and the listening ports', () => {
  expect(runOn('worker-1', 'ip route')).toMatch(
    /^default via .*\n10\.244\.0\.0\/24 via 192\.168\.0\.11 dev eth0 \n10\.244\.1\.0\/24 dev cni0 /,
  )
  expect(runOn('master-1', 'ss -tlnp')).toMatch(/:6443 .*"kube-apiserver"/)
  type(`kubectl run host --image=nginx --overrides='{"spec":{"hostNetwork":true}}'; sleep 20`)
  expect(runOn('worker-1', 'ss -tlnp').match(/:80 .*"nginx"/g)).toHaveLength(1)
})

it('kubeadm reports certificate expiry based on the certificate files and the clock', () => {
  const checkExpiration = () => runOn('master-1', 'kubeadm certs check-expiration')
  expect(checkExpiration()).toMatch(/^apiserver +Jan 01, 2027 00:00 UTC {3}364d {12}ca +no +$/m)
  runOn('master-1', 'rm /etc/kubernetes/pki/apiserver.crt')
  expect(checkExpiration()).toMatch(/^!MISSING! apiserver$/m)
})

it('kubeadm upgrade node restores an edited manifest and backs up the old one', () => {
  const file = '/etc/kubernetes/manifests/kube-scheduler.yaml'
  runOn('master-1', `sed -i 's/tier: control-plane/tier: mine/' ${file}; sleep 30`)
  const output = runOn('master-1', 'kubeadm upgrade node')
  expect(output).toContain(
    'Current and new manifests of kube-apiserver are equal, skipping upgrade',
  )
  expect(output).toContain(`Moving new manifest to "${file}"`)
  expect(
    runOn('master-1', `grep -c mine ${file} /etc/kubernetes/tmp/*/kube-scheduler.yaml`),
  ).toMatch(/^\S+:0\n\S+:1\n$/)
})

it('kubeadm lists the images of its release in upstream order', () => {
  const names = runOn('master-1', 'kubeadm config images list').replace(
    /^registry.k8s.io\/|:.*$/gm,
    '',
  )
  expect(names.trim().split('\n')).toEqual([
    'kube-apiserver',
    'kube-controller-manager',
    'kube-scheduler',
    'kube-proxy',
    'coredns/coredns',
    'pause',
    'etcd',
  ])
})

it('kubeadm creates, lists and deletes bootstrap tokens, and shows their TTL', () => {
  const [, token = ''] =
    /--token (\S+) --discovery-token-ca-cert-hash sha256:\w{64} \n$/.exec(
      runOn('master-1', 'kubeadm token create --print-join-command --ttl 2h'),
    ) ?? []
  expect(runOn('master-1', 'kubeadm token list')).toMatch(
    new RegExp(`^TOKEN +TTL +EXPIRES .*\n${token} +1h `),
  )
  runOn('master-1', `kubeadm token delete ${token}`)
  expect(runOn('master-1', 'kubeadm token list')).toBe('')
})

it('kubeadm upgrade plan fails while a master is NotReady', () => {
  expect(runOn('master-1', 'kubeadm upgrade plan')).toContain('Cluster version: 1.36.')
  type('ssh master-1 systemctl stop kubelet')
  lab.advance(seconds(60))
  expect(type('ssh master-1 kubeadm upgrade plan')).toMatchObject({
    stderr: expect.stringContaining('there are NotReady control-planes in the cluster: [master-1]'),
    exitCode: 1,
  })
})
