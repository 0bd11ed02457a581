import { beforeAll, expect, it } from 'vitest'
import { createNarration } from '#engine/cluster/create-narration'
import { ApiProbe } from '#engine/cluster/observe/api-probe'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const lab = scenario({ masters: 1, workers: 1, ingress: false })
const { run, runFailing } = typistAt(lab)
const probe = new ApiProbe(lab.cluster)
const narration = createNarration(lab.cluster)

const reset = "'kubeadm reset -f && rm /etc/cni/net.d/*'"
const addHost = 'echo 192.168.0.10 api | sudo tee -a /etc/hosts'
const callKubelet = 'curl -sS --cacert /var/lib/kubelet/pki/kubelet.crt https://'
const configuration = `kind: InitConfiguration
nodeRegistration: {taints: [], kubeletExtraArgs: [{name: node-labels, value: rack=a}]}
---
kind: ClusterConfiguration
controlPlaneEndpoint: api
clusterName: lab
apiServer: {certSANs: [lb-1], extraVolumes: [{name: logs, hostPath: /var/log, mountPath: /logs}]}
networking: {podSubnet: 10.50.0.0/16, serviceSubnet: 172.20.0.0/16}
---
kind: KubeletConfiguration
maxPods: 42`

const grepEndpoint = 'grep Endpoint /var/lib/kubelet/config.yaml'
const endpointLine = 'containerRuntimeEndpoint: unix:///var/run/containerd/containerd.sock\n'

beforeAll(() => lab.boot())

it.each([
  ['', '[ERROR DirAvailable--var-lib-etcd]'],
  ['--cri-socket /run/other.sock', '[ERROR CRI]'],
  ['--pod-network-cidr 10.244.0.0', "couldn't parse subnet"],
  ['--service-cidr 10.0.0.0/8', 'the mask must be >= 12'],
  ['--service-cidr 10.96.0.0/16,10.97.0.0/16', 'two CIDRs from each family'],
  ['--pod-network-cidr 10.0.0.0/7', 'difference is greater than 16'],
  ['--ignore-preflight-errors all,Mem', 'error: ignore-preflight-errors: Invalid value: "all,mem"'],
  ['--skip-phases addons', 'invalid phase name'],
  ['--token short', 'was not of the form'],
  ['--config /dev/null --token a', "can not mix '--config' with arguments [token]"],
  ['--config /etc/hostname', 'no InitConfiguration or ClusterConfiguration'],
])('refuses kubeadm init %s', (flags, error) => {
  expect(runFailing(`ssh master-1 kubeadm init ${flags}`)).toContain(error)
})

it("has etcd's directory, the kubelet's certificate and the system's UUID", () => {
  expect(run(`ssh worker-1 ${grepEndpoint}`)).toBe(endpointLine)
  expect(run('ssh master-1 stat -c %a /var/lib/etcd')).toBe('700\n')
  expect(run(`ssh worker-1 ${callKubelet}worker-1:10250`)).toContain('Unauthorized')
  const uuid = run('ssh worker-1 cat /sys/class/dmi/id/product_uuid')
  expect(run('kubectl get node worker-1 -o yaml')).toContain(`systemUUID: ${uuid}`)
})

it.each(['init', 'join'])('validates the defaults of %s from a pipe', (command) => {
  const line = `kubeadm config print ${command}-defaults | kubeadm config validate --config /dev/stdin`
  expect(run(`ssh master-1 '${line}' 2>&1`)).toBe('ok\n')
})

it('has no last known objects after the only master was reset', () => {
  run(`ssh worker-1 ${reset} && ssh master-1 ${reset}`)
  lab.settle()
  expect(probe.health).toMatchObject({ state: 'silent', generation: 1 })
  expect(probe.captureLastKnown()()).toEqual([])
})

it('creates a cluster from a file, with a new CA and without a pod network', () => {
  run(`${addHost}; ssh master-1 '${addHost}; cat > init.yaml' <<END\n${configuration}\nEND`)
  expect(run('ssh master-1 kubeadm config validate --config init.yaml')).toBe('ok\n')
  run('ssh master-1 kubeadm init --config init.yaml | tail -n 2 > join.sh; sleep 10')
  expect(runFailing('kubectl get nodes')).toContain('certificate signed by unknown authority')
  run('ssh master-1 cat /etc/kubernetes/admin.conf > .kube/config')
  expect(run('kubectl get nodes -l rack=a')).toMatch(/master-1 +NotReady +control-plane/)
  expect(run(`ssh master-1 ${grepEndpoint}`)).toBe(endpointLine)
  expect(run('kubectl describe nodes')).not.toContain('control-plane:NoSchedule')
  expect(run('kubectl get service -n kube-system')).toContain('172.20.0.10')
  expect(run('kubectl config current-context')).toBe('kubernetes-admin@lab\n')
  const pods = run('kubectl describe pods -n kube-system')
  expect(pods).toContain('/logs from logs (rw)')
  expect(pods).toContain('--cluster-name=lab')
  narration.update(lab.now)
  const captions = JSON.stringify(narration.captions.all())
  expect(captions).toMatch(/static pods.*etcd on master-1 is up.*leader lease.*a pod network/)
  expect(captions).not.toMatch(/snapshot|ran out/)
})

it('lets a new worker join only with kubeadm', () => {
  lab.perform({ type: 'addWorker' })
  expect(run('sleep 10; kubectl get nodes')).not.toContain('worker-2')
  run(`ssh worker-2 '${addHost}; sh' < join.sh`)
  lab.settle()
  expect(run('kubectl describe node worker-2')).toMatch(/pods: +42/)
})

it("runs flannel only with br_netfilter and the cluster's pod CIDR", () => {
  run('ssh worker-2 rmmod br_netfilter')
  run('helm install flannel flannel --repo builtin://charts; sleep 25')
  const logs = run('kubectl logs -l app=flannel')
  expect(logs).toContain('Failed to check br_netfilter')
  expect(logs).toContain(`doesn't contain "10.50.0.0/24" PodCIDR`)
  expect(run('kubectl events -n kube-system')).toContain('/run/flannel/subnet.env: no such file')
  run('ssh worker-2 modprobe br_netfilter')
  run('helm upgrade flannel flannel --repo builtin://charts --set podCidr=10.50.0.0/16')
  run('kubectl delete pod -l app=flannel && kubectl rollout status -n kube-system deploy/coredns')
})

it('ignores NetworkPolicies under flannel', () => {
  lab.apply(`apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}`)
  run('kubectl run web --image=nginx --port=80 --expose')
  run('kubectl wait --for=condition=Ready pod/web && sleep 2')
  expect(run('kubectl exec web -- curl -s web')).toContain('Welcome to nginx')
})

it('joins a worker with a JoinConfiguration', () => {
  const token = /--token (\S+)/.exec(run('cat join.sh'))?.[1]
  run(`ssh worker-1 '${addHost}; kubeadm join --config /dev/stdin' <<END
kind: JoinConfiguration
discovery:
  bootstrapToken: {apiServerEndpoint: "api:6443", token: ${token}, unsafeSkipCAVerification: true}
nodeRegistration: {taints: [{key: rack, value: b, effect: NoSchedule}]}
END`)
  expect(run('sleep 5; kubectl describe node worker-1')).toContain('rack=b:NoSchedule')
  expect(run(`ssh worker-1 ${callKubelet}worker-1:10250`)).toContain('Unauthorized')
})
