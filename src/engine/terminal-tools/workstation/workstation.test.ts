import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { shellPath } from '../../lab/lab'
import { seconds } from '../../sim/time'

const lab = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(lab)

beforeAll(() => {
  lab.boot()
  lab.advance(seconds(5))
})

it.each([
  ['whoami; sudo whoami', 'user\nroot\n'],
  [
    'sudo sh -c "echo 10.0.0.9 web.example >> /etc/hosts"; tail -n 1 /etc/hosts',
    '10.0.0.9 web.example\n',
  ],
  [
    'source <(kubectl completion bash)\nalias k=kubectl\ncomplete -o default -F __start_kubectl k\ncomplete',
    'complete -o default -F __start_kubectl kubectl\ncomplete -o default -F __start_kubectl k\n',
  ],
  ['echo worker-1 | xargs k get node -o name', 'node/worker-1\n'],
  ['sh -c "k get node -o name" | wc -l', '2\n'],
  ['help | grep -c "kubectl, k"', '1\n'],
  ['command -v podman || echo none', 'none\n'],
  [
    'ssh worker-1 nslookup -type=a kubernetes.default.svc.cluster.local 10.96.0.10 | grep -c 10.96.0.1$',
    '1\n',
  ],
  ['minikube ip; minikube ip -n master-1', '192.168.1.1\n192.168.0.11\n'],
  ['minikube ssh -- hostname -s', 'worker-1\n'],
  ['minikube -p minikube kubectl -- get node worker-1 -o name', 'node/worker-1\n'],
  // A background job's early output is returned with the command line that started the job. Later
  // output is returned with the next command line.
  ['(sleep 0.5; echo soon; sleep 60; echo late) &', 'soon\n'],
])('runs `%s`', (line, stdout) => {
  expect(type(line)).toEqual({ stdout, stderr: '', exitCode: 0 })
})

it("a new terminal and an ssh login read their user's ~/.bashrc", () => {
  const addAlias = `echo "alias here='echo read by $USER'" >> ~/.bashrc`
  type(`${addAlias}\nssh worker-1\n${addAlias}\nexit`)
  let screen = ''
  lab.inject('test.terminal', () => {
    const terminal = lab.cluster.connect({ method: 'POST', path: shellPath }, (frame) => {
      if (frame.type === 'bytes') screen += frame.bytes
    })
    terminal.send({ type: 'bytes', channel: 0, bytes: 'here; ssh worker-1\rhere\r' })
  })
  lab.advance(seconds(5))
  expect(screen).toMatch(/read by user.*read by root/s)
})

it("doesn't take the value of ssh's -P for the host", () => {
  expect(type('ssh -P tag worker-1 hostname -s').stdout).toBe('worker-1\n')
})

it('a static pod starts as soon as its manifest is written on the machine', () => {
  const manifest =
    'apiVersion: v1\nkind: Pod\nmetadata: {name: beacon}\nspec: {containers: [{name: a, image: nginx}]}'
  type(`ssh worker-1\nsudo tee /etc/kubernetes/manifests/beacon.yaml <<EOF\n${manifest}\nEOF\nexit`)
  lab.advance(seconds(3))
  expect(type('kubectl get pod beacon-worker-1 --no-headers').stdout).toMatch(/ 1\/1 +Running /)
  type('ssh worker-1 sudo rm /etc/kubernetes/manifests/beacon.yaml')
  lab.advance(seconds(3))
  expect(type('kubectl get pod beacon-worker-1').exitCode).toBe(1)
})

it.each([
  ['k9s info', 127, 'no k9s, so run your own k9s against this cluster'],
  ['podman build .', 127, '"docker build"'],
  ['mysql -u root', 127, '"kubectl exec -it POD -- mysql"'],
  ['helmet', 127, 'helmet: command not found'],
  ['ssh worker-1 docker ps', 127, 'docker: command not found'],
  ['man ls', 127, 'no man, so use "COMMAND --help"'],
  ['ssh worker-1 tmux', 127, 'no tmux, so choose "New shell"'],
  ['ssh worker-1 tcpdump', 127, 'no tcpdump, so test a connection with "curl -v URL"'],
  ['ssh worker-1 traceroute master-1', 127, '"apt-get update; apt-get install traceroute"'],
  ['minikube docker-env', 1, 'incompatible with multi-node clusters'],
  ['minikube tunnel', 1, '"minikube service NAME --url"'],
  ['minikube start --cpus=4', 0, "Kubarium doesn't simulate --cpus"],
  ['minikube service web', 1, "Service 'web' was not found in 'default' namespace"],
  ['minikube service kube-dns -n kube-system', 1, 'kube-system/kube-dns has no node port'],
  ['minikube addons enable dashboard', 1, "Kubarium doesn't simulate the addon dashboard"],
  ['minikube addons enable storage-provisioner', 1, 'no storage backend'],
])('`%s` exits with %i and explains why', (line, exitCode, message) => {
  expect(type(line)).toMatchObject({ stderr: expect.stringContaining(message), exitCode })
})

it('the URL from `minikube service` works as soon as it is printed', () => {
  type('kubectl run web --image nginx; kubectl wait --for condition=Ready pod/web')
  type('kubectl expose pod web --type NodePort --port 80')
  expect(type('curl -s $(minikube service web --url)').stdout).toContain('Welcome to nginx')
})

it('the ingress addon serves Ingresses at `minikube ip`, until it is disabled', () => {
  const curl = 'curl -s -H "Host: shop.test" $(minikube ip)'
  expect(type('minikube addons enable ingress').exitCode).toBe(0)
  type('sleep 2; kubectl create ingress shop --rule "shop.test/*=web:80"; sleep 5')
  expect(type(curl).stdout).toContain('Welcome to nginx')
  expect(type('minikube addons list').stdout).toMatch(/ingress +\| enabled/)
  expect(type('minikube addons disable ingress').exitCode).toBe(0)
  expect(type('kubectl get ns,ingressclass,clusterrole -o name').stdout).not.toContain('nginx')
  expect(type(curl).exitCode).toBe(7)
})

it('the metrics-server addon makes `kubectl top` work', () => {
  expect(type('kubectl top nodes').exitCode).toBe(1)
  type('minikube addons enable metrics-server; sleep 5')
  expect(type('kubectl top nodes').stdout).toContain('worker-1')
})

it("kubectl in a pod has its service account's rights, and obeys NetworkPolicies", () => {
  type('kubectl run tool --image bitnami/kubectl --command -- sleep infinity')
  type('kubectl wait --for condition=Ready pod/tool')
  const inPod = () => type('kubectl exec tool -- kubectl get pod tool -o name')
  expect(inPod().stderr).toContain('User "system:serviceaccount:default:default" cannot get')
  type(
    'kubectl create rolebinding view --clusterrole view --serviceaccount default:default; sleep 1',
  )
  expect(inPod().stdout).toBe('pod/tool\n')
  lab.apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny},
    spec: {podSelector: {}, policyTypes: [Egress]}}`)
  lab.advance(seconds(2))
  expect(inPod().stderr).toContain('dial tcp 10.96.0.1:443: i/o timeout')
})

it('`minikube status` reports a stopped machine without the API server', () => {
  type('lab powerOff master-1 --how abrupt')
  expect(type('minikube status')).toMatchObject({
    stdout: expect.stringMatching(
      /^master-1\n.*\nhost: Stopped\n[\s\S]*worker-1\n.*\nhost: Running\nkubelet: Running/,
    ),
    exitCode: 3,
  })
})
