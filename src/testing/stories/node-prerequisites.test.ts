import { describe, expect, it } from 'vitest'
import { readyCondition } from '#engine/api/machinery/conditions'
import { NODES, PODS, SERVICES } from '#engine/api/resources'
import { createStories } from '#engine/cluster/create-stories'
import { seconds } from '#engine/sim/time'
import { DemoRunner } from '../captions/demo-runner'
import { workstationAt } from '../workstation/workstation'

const runner = new DemoRunner({ masters: 1, workers: 1 })
const c = runner.scenario
const workstation = workstationAt(c)

function type(line: string): string {
  const { stdout, stderr } = workstation.type(line)
  return (stdout + stderr).trim()
}

const onNode = (line: string) => type(`ssh worker-1 '${line}'`)
const inPod = (name: string, line: string) => type(`kubectl exec ${name} -- sh -c '${line}'`)
const node = () => c.get(NODES, 'worker-1') ?? c.fail('the Node is gone')
const statusOf = (name: string) => c.get(PODS, `default/${name}`)?.status

function run(name: string, spec: object = {}): string {
  const flags = `--image=busybox --privileged --overrides='${JSON.stringify({ spec })}'`
  const output = type(`kubectl run ${name} ${flags} -- sleep 9000`)
  runner.observe(seconds(5))
  return output
}

function why(kind: 'Node' | 'Pod', name: string): string | undefined {
  const object = { kind, name, namespace: kind === 'Pod' ? 'default' : '' }
  const anchor = { type: 'objectState', object } as const
  const story = createStories(c.cluster).story({ question: 'why', anchor })
  return story?.rows.map(({ text }) => text).join('\n')
}

type('kubectl run web --image=nginx --port=80 --expose')
run('client')

describe('namespaces', () => {
  it("shows a hostPID pod the node's processes under the node's PIDs", () => {
    run('host', { hostPID: true })
    const list = 'pgrep kubelet; pgrep sleep; cat /proc/1/comm /proc/1/root/etc/hostname'
    expect(inPod('host', list)).toMatch(/^(\d{3}\n){3}systemd\nworker-1$/)
    expect(inPod('host', list)).toBe(onNode(list))
    expect(inPod('client', 'pgrep kubelet; pgrep sleep')).toBe('1')
    inPod('host', 'kill -9 $(pgrep nginx)')
    runner.observe(seconds(20))
    expect(statusOf('web')?.containerStatuses?.[0]?.restartCount).toBe(1)
  })

  it("runs a command in the node's namespaces with nsenter", () => {
    const script = 'hostname; systemctl is-active kubelet; readlink /proc/self/ns/mnt'
    expect(inPod('host', `nsenter -t 1 -m -u -i -p -- bash -c "${script}"`)).toBe(
      'worker-1\nactive\nmnt:[4026531841]',
    )
    const names = 'sh -c "hostname; cat /etc/hostname"'
    expect(inPod('host', `nsenter --mount=/proc/1/ns/mnt ${names}`)).toBe('host\nworker-1')
    expect(inPod('client', `nsenter -t 1 -m -u -n ${names}`)).toBe('client\nclient')
    expect(onNode(`nsenter -t 1 -a ${names}`)).toBe('worker-1\nworker-1')
  })

  it("reports the namespaces that nsenter can't enter", () => {
    expect(inPod('host', 'nsenter -t 1 -n true')).toContain("doesn't simulate --net")
    expect(inPod('client', 'nsenter -m/host/proc/1/ns/mnt ls')).toMatch(/has no effect$/)
    expect(inPod('host', 'nsenter -t 9999 -m')).toContain("'/proc/9999/ns/mnt': No such file")
    expect(inPod('web', 'nsenter -t 1 -m')).toContain("'ns/mnt' failed: Operation not permitted")
    expect(onNode('nsenter -t $(pgrep -o nginx) -n ip a')).toContain('use crictl exec')
  })

  it('shows in /proc which namespaces a pod shares with its node', () => {
    const list = 'for link in /proc/self/ns/*; do readlink $link; done'
    const ofNode = onNode(list).split('\n')
    const shared = (pod: string) =>
      inPod(pod, list)
        .split('\n')
        .filter((id) => ofNode.includes(id))
    expect(shared('client')).toEqual(['user:[4026531837]'])
    expect(shared('host')).toEqual(['pid:[4026531836]', 'user:[4026531837]'])
  })

  it('gives each pod with hostUsers false its own IDs, without power over the node', () => {
    for (const name of ['a', 'b']) run(name, { hostUsers: false })
    expect(inPod('a', 'echo $(id -u; cat /proc/self/uid_map)')).toBe('0 0 65536 65536')
    expect(inPod('b', 'echo $(cat /proc/self/gid_map)')).toBe('0 131072 65536')
    expect(inPod('client', 'echo $(cat /proc/self/uid_map)')).toBe('0 0 4294967295')
    expect(inPod('a', 'readlink /proc/self/ns/user')).toMatch(/^user:\[(?!4026531837)/)
    expect(onNode('ps -eo user,comm')).toMatch(/^131072 +sleep$/m)
    expect(inPod('a', 'sysctl -w vm.swappiness=1')).toContain('Permission denied')
    expect(run('both', { hostUsers: false, hostPID: true })).toContain('`hostUsers` is false')
  })

  it("shares only the sysctls that aren't namespaced with the node", () => {
    inPod('client', 'sysctl -w vm.swappiness=5 net.core.somaxconn=9')
    const read = 'sysctl -n vm.swappiness net.core.somaxconn'
    expect([inPod('client', read), onNode(read)]).toEqual(['5\n9', '5\n4096'])
    expect(onNode('sysctl -w vm.swappiness=x')).toContain('Invalid argument')
  })
})

describe('traffic', () => {
  const direct = (from: string) => c.request(from, `http://${statusOf('web')?.podIP}`)
  const viaService = (from: string) =>
    c.request(from, `http://${c.get(SERVICES, 'default/web')?.spec.clusterIP}`)
  const client = 'pod/default/client'

  it('needs ip_forward only between machines', () => {
    onNode('sysctl -w net.ipv4.ip_forward=0')
    const mend = 'Run sysctl -w net.ipv4.ip_forward=1 on worker-1.'
    expect(viaService('master-1')).toMatchObject({ status: 0, mend })
    expect([direct('worker-1').status, viaService(client).status]).toEqual([200, 200])
    onNode('sudo sysctl --system')
    expect(direct('master-1').status).toBe(200)
  })

  it("needs br_netfilter only for a Service's endpoint on the same node", () => {
    expect(onNode('modprobe -nr br_netfilter; rmmod bridge')).toContain('in use by: br_netfilter')
    expect(onNode('modprobe -r nope')).toContain('Module nope not found.')
    expect(onNode('modprobe -r overlay br_netfilter')).toContain('overlay is in use')
    const mend = 'Run modprobe br_netfilter on worker-1.'
    expect(viaService(client)).toMatchObject({ status: 0, mend })
    expect([direct(client).status, viaService('master-1').status]).toEqual([200, 200])
    onNode('modprobe br_netfilter')
    expect(viaService(client).status).toBe(200)
  })
})

describe('CNI', () => {
  it.each([
    ['mv /etc/cni/net.d /tmp', 'mv /tmp/net.d /etc/cni', 'missing'],
    ['echo x > /etc/cni/net.d/0.conf', 'rm /etc/cni/net.d/0.conf', 'invalid'],
  ])('starts only hostNetwork pods after %s', (fault, repair, name) => {
    onNode(fault)
    runner.observe(seconds(15))
    expect(readyCondition(node())?.message).toContain('NetworkPluginNotReady')
    expect(why('Node', 'worker-1')).toContain(fault)
    expect(type('ssh master-1 ls /etc/cni/net.d')).toBe('10-bridge.conflist')
    run(name, { nodeName: 'worker-1' })
    run(`${name}-host`, { nodeName: 'worker-1', hostNetwork: true })
    const phases = () => [name, `${name}-host`, 'web'].map((pod) => statusOf(pod)?.phase)
    expect(phases()).toEqual(['Pending', 'Running', 'Running'])
    onNode(repair)
    runner.observe(seconds(20))
    expect(phases()).toEqual(['Running', 'Running', 'Running'])
  })

  it('fails new sandboxes while a plugin is missing', () => {
    onNode('mv /opt/cni/bin/bridge /tmp')
    run('late')
    expect(runner.displayed().join()).toContain('(failed to find plugin "bridge" in path')
    expect(why('Pod', 'late')).toContain('mv /opt/cni/bin/bridge')
    onNode('mv /tmp/bridge /opt/cni/bin')
    c.until('the pod runs', () => statusOf('late')?.phase === 'Running')
  })
})

describe('swap and boot', () => {
  it('stops the kubelet at its next start', () => {
    expect(onNode('fallocate -l 64M /swap; swapon /swap')).toContain('read swap header failed')
    expect(onNode('mkswap /swap; swapon /swap; free')).toMatch(/Swap: +65532 +0 +65532/)
    expect(onNode('rm /swap')).toContain('Operation not permitted')
    onNode('systemctl restart kubelet')
    runner.observe(seconds(70))
    expect(runner.displayed()).toContain('kubelet on worker-1 found that swap is on, so it exited.')
    expect(why('Node', 'worker-1')).toContain('swapon /swap')
    onNode('swapoff -a')
    c.until('the Node is Ready', () => readyCondition(node())?.status === 'True')
  })

  it('keeps only the settings in files across a reboot', () => {
    onNode(`echo /swap none swap sw 0 0 >> /etc/fstab
      echo "failSwapOn: false" >> /var/lib/kubelet/config.yaml
      echo sctp > /etc/modules-load.d/k8s.conf
      printf "vm.max_map_count = 7\\r\\n" > /etc/sysctl.d/99-own.conf`)
    c.perform({ type: 'restart', machine: 'worker-1' })
    c.advance(seconds(40))
    expect(node().status?.nodeInfo?.swap).toEqual({ capacity: 65_532 * 1024 })
    expect(onNode('sysctl -n vm.max_map_count vm.swappiness')).toBe('7\n60')
    expect(onNode('lsmod | grep -oE "^(overlay|sctp|br_netfilter)"')).toBe('overlay\nsctp')
  })

  it('applies the files when their units restart', () => {
    onNode(`modprobe -r sctp; sysctl vm.max_map_count=8
      systemctl restart systemd-modules-load.service systemd-sysctl`)
    expect(onNode('lsmod | grep -o ^sctp; sysctl -n vm.max_map_count')).toBe('sctp\n7')
  })

  it("fails kubeadm's preflight without forwarding, and only warns about swap", () => {
    const flags = '--token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification'
    const output = onNode(`sysctl net.ipv4.ip_forward=0; kubeadm join 192.168.0.10:6443 ${flags}`)
    expect(output).toContain('[WARNING Swap]')
    expect(output).toContain('[ERROR FileContent--proc-sys-net-ipv4-ip_forward]')
  })
})
