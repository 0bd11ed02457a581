import { beforeAll, expect, it } from 'vitest'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'

const lab = scenario({ ...specFromFlags({ preset: 'killercoda' }), dualStack: true })
beforeAll(() => void lab.boot())

it.each([
  ['ssh root@host01 hostname', /^controlplane\n$/],
  ['launch.sh; minikube ip', /Kubernetes started\n172.30.1.2\n$/],
  ["sed 's/PORT/30080/' /etc/killercoda/host", /^http:..localhost:30080\n$/],
  ['apt install -y traceroute', '1 newly installed'],
  ['ip route', /^default via 172.30.1.1 /],
  ['ping -c1 fd00:172:30::202', / 0% packet loss/],
  ['kubeadm token create --print-join-command', /^kubeadm join 172.30.1.2:6443 /],
  ['ssh node07', /^ssh: Could not resolve hostname node07: /],
  ['ssh 172.30.9.9', /No route to host/],
  ['scp -r node07:a .; echo $?', /^255\nssh: Could not resolve.*\nscp: Connection closed\n$/],
  ['tput -Txterm setaf 2 bold cup 0 4 | cat -v', '^[[32m^[[1m^[[1;5H'],
  ['TERM=dumb tput bold; echo $?; tput cols', /^1\n80\n$/],
  ['kubens', /^default\nkube-node-lease\n/],
  ['kubens nope', 'error: no namespace exists with name "nope".'],
  ['kubens kube-system; kubens -c; kubens -; kubens -c', /\nkube-system\n.*\ndefault\n/],
  [
    'k config set-context b; kubectx b; kubectx -c; kubectx -',
    /\nb\nSwitched .*"kubernetes-admin@/,
  ],
  ['k run web --image nginx; k wait --for condition=Ready pod/web', 'condition met'],
  [
    'k port-forward web 8081:80 & sleep 2; ssh node01 curl -sS 172.30.1.2:8081; kill %%',
    'Failed to connect',
  ],
  [
    'k port-forward --address 0.0.0.0 web 8082:80 & sleep 2; ssh node01 curl -s 172.30.1.2:8082; kill %%',
    /Forwarding from 0.0.0.0:8082 -> 80.*Welcome to nginx/s,
  ],
  ['sleep 1; curl -sS 172.30.1.2:8082', 'Failed to connect'],
  ['k port-forward --address web:80 web 80', 'error: web:80 is not a valid IP'],
  ['ssh -B eth0 -l bob node01 hostname', /^node01\n.*doesn't simulate -B and -l/],
  ['docker pull', /requires 1 argument\n\nUsage: {2}docker pull .OPTIONS. NAME/],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a shell's expansion
  ['true | false; true; echo ${PIPESTATUS[@]}', /^0\n$/],
  [
    'k -n kube-system delete svc kube-dns; sleep 60; lab diagnose',
    "Service kube-dns doesn't exist",
  ],
  ['scp -p -Z a b', "doesn't simulate -p and -Z"],
  ['sleep 99 & sleep 50\n\x03\njobs', /Running +sleep 99/],
  ['(sleep 77 &); sleep 50\n\x03\nps ax', /sleep 77/],
  ['watch -n 1 date\n\x03\necho ended', /ended\n/],
])('runs %j', (line, expected) => {
  const { stdout, stderr } = workstationAt(lab).type(line)
  expect(stdout + stderr).toMatch(expected)
})
