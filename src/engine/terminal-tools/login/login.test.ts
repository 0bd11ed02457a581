import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { seconds } from '../../sim/time'

const lab = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(lab)

beforeAll(() => lab.boot())

it('logs in over ssh to a reachable machine, and fails for an unknown host', () => {
  expect(type('ssh worker-1 "hostname; exit 3"')).toMatchObject({
    stdout: 'worker-1\n',
    exitCode: 3,
  })
  expect(type('ssh worker-1\ncd /etc\npwd\nexit')).toMatchObject({ stdout: '/etc\n' })
  expect(type('ssh worker-1 "ls /nothing 2> /dev/null"')).toMatchObject({ stdout: '', stderr: '' })
  expect(type('ssh moon')).toMatchObject({
    stderr: 'ssh: Could not resolve hostname moon: Name or service not known\n',
    exitCode: 255,
  })
})

it('crictl lists, inspects and stops containers', () => {
  const found = type('ssh worker-1 "sudo crictl ps --name kube-proxy -q"').stdout.trim()
  expect(found).toMatch(/^\w{20,}$/)
  const { status } = JSON.parse(type(`ssh worker-1 crictl inspect ${found}`).stdout)
  expect(status.labels).toMatchObject({
    'io.kubernetes.container.name': 'kube-proxy',
    'io.kubernetes.pod.name': expect.stringMatching(/^kube-proxy-/),
    'io.kubernetes.pod.namespace': 'kube-system',
  })
  expect(type(`ssh worker-1 crictl stats ${found}`).stdout).toMatch(
    /^CONTAINER +NAME +CPU % +MEM +DISK\n\w{13} +kube-proxy +0\.10 +[\d.]+MB +\d/,
  )
  expect(type(`ssh worker-1 crictl stop ${found}`).stdout.trim()).toBe(found)
  lab.advance(seconds(30))
  expect(type('ssh worker-1 crictl ps -a').stdout).toMatch(/(Exited|Running) +kube-proxy/)
})

it('crictl filters by regular expressions and labels, and rejects unknown flags', () => {
  const run = (line: string) => type(`ssh master-1 '${line} 2>&1'`).stdout
  const id = run('crictl ps --name api.erver -q').trim()
  expect(run(`crictl inspect -o go-template --template {{.info.pid}} ${id}`)).toBe(
    run('pidof kube-apiserver'),
  )
  expect(run(`crictl logs --tail=1 ${id}`)).toBe(run(`crictl logs ${id} | tail -n 1`))
  expect(run('crictl pods --label component=etcd -q')).toBe(run('crictl pods --name ^etcd -q'))
  expect(run('crictl pods --namespace default -q')).toBe('')
  expect(run('crictl images etcd')).toMatch(/^IMAGE.*\nregistry.k8s.io\/etcd .*\n$/)
  expect(run('crictl exec -i $(crictl ps --name etcd -q) etcdctl version')).toContain('API version')
  expect(run('crictl rmp $(crictl pods -lq)')).toContain('is running, please stop it first')
  expect(run('crictl ps --bad')).toBe('FATA[0000] flag provided but not defined: -bad\n')
  expect(run('crictl -r unix:///run/crio/crio.sock ps')).toContain('no such file or directory')
})

it('crictl prints its usage for the command "constructor"', () => {
  const { stdout, exitCode } = type('ssh master-1 crictl constructor')
  expect(stdout).toContain('COMMANDS:')
  expect(exitCode).toBe(1)
})

it('systemctl stops and starts units and reports their status', () => {
  expect(type('ssh worker-1 "systemctl stop kubelet; systemctl is-active kubelet"').stdout).toBe(
    'inactive\n',
  )
  lab.advance(seconds(60))
  expect(type('kubectl get nodes').stdout).toMatch(/^worker-1 +NotReady/m)
  expect(type('ssh worker-1 "systemctl start kubelet; systemctl status kubelet"').stdout).toMatch(
    /Active: active \(running\)/,
  )
  lab.advance(seconds(20))
  expect(type('kubectl get nodes').stdout).toMatch(/^worker-1 +Ready/m)
  expect(type('ssh worker-1 "journalctl -u kubelet | tail -n 1"').stdout).toMatch(
    /kubelet\[\d+\]: /,
  )
  const recent = (since: string) =>
    type(`ssh worker-1 "journalctl -q -o cat --since '${since}' | grep -c ^Started.kubelet"`).stdout
  expect([recent('40s ago'), recent('1 hour ago')]).toEqual(['1\n', '2\n'])
})

it('a disabled unit stays off after a reboot, and a masked one refuses to start', () => {
  const run = (line: string) => type(`ssh worker-1 '${line} 2>&1'`).stdout
  const link = '/etc/systemd/system/multi-user.target.wants/kubelet.service'
  expect(run('systemctl disable kubelet')).toBe(`Removed '${link}'.\n`)
  expect(run('systemctl is-active kubelet')).toBe('active\n')
  lab.machine('worker-1').powerOff('abrupt')
  lab.machine('worker-1').powerOn()
  lab.advance(seconds(30))
  expect(run('systemctl status kubelet')).toMatch(
    /; disabled; preset: enabled\)\n +Drop-In: \S+\n +└─10-kubeadm.conf\n +Active: inactive \(dead\)\n/,
  )
  expect(run('systemctl mask -q kubelet; systemctl start kubelet')).toContain('is masked.')
  expect(run('systemctl unmask -q kubelet; systemctl enable --now kubelet')).toContain('Created')
  lab.advance(seconds(30))
  expect(run('systemctl is-enabled kubelet; systemctl is-active kubelet')).toBe('enabled\nactive\n')
})

it("the kubelet takes its command line from its unit's files, after a daemon-reload", () => {
  const run = (line: string) => {
    const { stdout } = type(`ssh worker-1 '${line} 2>&1'`)
    lab.advance(seconds(12))
    return stdout
  }
  const dropIn = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf'
  expect(run(`sed -i s,/usr/bin,/opt, ${dropIn}; systemctl restart kubelet`)).toContain('on disk')
  expect(run('systemctl is-active kubelet')).toBe('active\n')
  run('systemctl daemon-reload; systemctl restart kubelet')
  expect(run('systemctl status kubelet')).toMatch(/auto-restart.*\n.*\/opt\/kubelet.*203\/EXEC/)
  run('echo KUBELET_EXTRA_ARGS=--no-such > /etc/default/kubelet')
  run(`sed -i s,/opt,/usr/bin, ${dropIn}; systemctl daemon-reload`)
  expect(run('journalctl -u kubelet')).toContain('unknown flag: --no-such')
  run('echo "eventBurst: 2" >> /var/lib/kubelet/config.yaml')
  run('echo KUBELET_EXTRA_ARGS=--max-pods=42 --registry-qps=9 > /etc/default/kubelet')
  expect(run('journalctl -u kubelet').match(/Kubarium.*/g)).toEqual([
    "Kubarium doesn't simulate --registry-qps and eventBurst, so they have no effect",
  ])
  expect(type('kubectl get node worker-1 -o jsonpath={.status.capacity.pods}').stdout).toBe('42')
})

it('a component names the flags that it does not read, and none of the installed ones', () => {
  const logs = 'for id in $(crictl ps -q); do crictl logs $id; done; journalctl'
  const notices = () => type(`ssh master-1 '${logs}'`).stdout.match(/Kubarium.*/g)
  expect(notices()).toBeNull()
  const edit = 's/--leader-elect=true/--leader-elect=false\\n    - --vmodule=a=1\\n    - --v=0/'
  type(`ssh master-1 "sed -i '${edit}' /etc/kubernetes/manifests/kube-scheduler.yaml"`)
  lab.advance(seconds(30))
  expect(notices()).toEqual(["Kubarium doesn't simulate --vmodule, so it has no effect"])
})

it("ps and pgrep list a machine's services and containers, and kill ends them", () => {
  type('kubectl run sleeper --image=busybox -- sh -c "sleep 4321; true"')
  lab.advance(seconds(10))
  const listed = type('ssh worker-1 ps -eo pid,ppid,args').stdout
  const [, shim, shell] = /^ *(\d+) +1 \S+shim.*\n.* \/pause\n *(\d+) +\1 sh -c/m.exec(listed) ?? []
  expect(shim).toBeDefined()
  expect(listed).toMatch(new RegExp(` ${shell} sleep 4321$`, 'm'))
  expect(listed).toMatch(/^ +1 +0 \S+systemd/m)
  expect(listed).toContain('/usr/local/bin/kube-proxy --config=')
  const pid = type('ssh worker-1 pgrep -x kubelet').stdout.trim()
  expect(type('ssh worker-1 systemctl status kubelet').stdout).toContain(`Main PID: ${pid} `)
  expect(type(`ssh worker-1 cat /proc/${shell}/root/etc/hostname`).stdout).toBe('sleeper\n')
  type(`ssh worker-1 kill -9 ${shell} ${pid}`)
  lab.advance(seconds(15))
  expect(type('kubectl get pod sleeper').stdout).toMatch(/Running +1 \(/)
  expect(type('ssh worker-1 pgrep -x kubelet').stdout.trim()).not.toBe(pid)
  type('kubectl delete pod sleeper --now')
})

it('kubectl is installed on all machines, but has a default kubeconfig only on masters', () => {
  expect(type('ssh master-1 kubectl get node worker-1 -o name').stdout).toBe('node/worker-1\n')
  expect(type('ssh worker-1 kubectl get nodes')).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining(
      'The connection to the server localhost:8080 was refused - did you specify the right host or port?\n',
    ),
  })
  const config = '--kubeconfig /etc/kubernetes/kubelet.conf'
  expect(type(`ssh worker-1 "kubectl ${config} get node worker-1 -o name"`).stdout).toBe(
    'node/worker-1\n',
  )
})

it("a debug pod runs the machine's tools after chroot /host", () => {
  type('kubectl debug node/master-1 --image=busybox -- sleep 600')
  lab.advance(seconds(10))
  const tools = 'systemctl is-active kubelet; kubelet --version; kubectl get node master-1 -o name'
  const pod = type('kubectl get pods -o name').stdout.trim()
  expect(type(`kubectl exec ${pod} -- chroot /host sh -c '${tools} 2> /dev/null'`).stdout).toBe(
    'active\nKubernetes v1.36.3\nnode/master-1\n',
  )
  expect(type(`kubectl exec ${pod} -- crictl ps`).stderr).toContain('not found')
})

it('a bad flag in its manifest stops the API server and shows in its log, and reverting it repairs the server', () => {
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'
  type(`ssh master-1 "sudo sed -i s/--secure-port/--secure-prot/ ${manifest}"`)
  lab.advance(seconds(60))
  expect(type('kubectl get nodes')).toMatchObject({ stdout: '', exitCode: 1 })
  const logs = 'crictl logs $(crictl ps -a --name kube-apiserver -q | head -n 1)'
  expect(type(`ssh master-1\n${logs}\nexit`).stdout).toContain('unknown flag: --secure-prot')
  type(`ssh master-1 "sudo sed -i s/--secure-prot/--secure-port/ ${manifest}"`)
  lab.advance(seconds(120))
  expect(type('kubectl get nodes').stdout).toMatch(/^master-1 +Ready/m)
})

it("iptables shows kube-proxy's rules", () => {
  const saved = type('ssh worker-1 "sudo iptables-save -t nat | grep kubernetes:https"').stdout
  // The chain name is a hash of the Service port, so it is the same in every cluster.
  expect(saved).toMatch(
    /^-A KUBE-SERVICES -d 10\.96\.0\.1\/32 -p tcp -m comment --comment "default\/kubernetes:https cluster IP" -m tcp --dport 443 -j KUBE-SVC-NPX46M4PTMTKRN6Y$/m,
  )
  expect(saved).toMatch(/^-A KUBE-SEP-\w{16} .* -j DNAT --to-destination 192\.168\.0\.11:6443$/m)
  const listed = type('ssh worker-1 "iptables -t nat -nL KUBE-SVC-NPX46M4PTMTKRN6Y"').stdout
  expect(listed.split('\n').slice(0, 3)).toEqual([
    'Chain KUBE-SVC-NPX46M4PTMTKRN6Y (1 references)',
    'target     prot opt source               destination         ',
    expect.stringMatching(/^KUBE-MARK-MASQ {2}tcp {2}-- {2}!10\.244\.0\.0\/16 +10\.96\.0\.1 /),
  ])
  expect(type('ssh worker-1 "iptables -t nat -S NOTHING"').exitCode).toBe(1)
  expect(type('ssh worker-1 "iptables -A INPUT -j DROP"')).toMatchObject({
    stderr: expect.stringContaining("doesn't simulate changes to rules"),
    exitCode: 2,
  })
})
