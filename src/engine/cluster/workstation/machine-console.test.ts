import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import type { Connection, ConnectionFrame } from '../../client/connection'
import type { LabCommand } from '../../lab/commands/commands'
import { shellPath } from '../../lab/lab'
import { seconds } from '../../sim/time'

const lab = scenario({ exam: true, masters: 1, workers: 1 })
const { cluster } = lab
const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n'
const { type } = workstationAt(lab, () => ({
  status: 200,
  contentType: 'text/plain',
  body: manifest,
}))
let frames: ConnectionFrame[] = []
let terminal: Connection

/** Performs an action, and returns what is printed in the next seconds. */
function act(action: () => void): string {
  frames = []
  cluster.sim.inject('test.act', action)
  lab.advance(seconds(5))
  return frames.map((frame) => (frame.type === 'bytes' ? frame.bytes : '')).join('')
}
const press = (bytes: string) => act(() => terminal.send({ type: 'bytes', channel: 0, bytes }))
const perform = (command: LabCommand) => act(() => cluster.perform(command))
const connect = (command?: string[]) =>
  cluster.connect({ method: 'POST', path: shellPath, command }, (frame) => frames.push(frame))
const apply = () => act(() => connect(['kubectl', 'apply', '-f', 'early.yaml']))
const openedFile = () => frames.find((frame) => frame.type === 'edit')!.edit
const prompt = 'root@controlplane:~# '

beforeAll(() => {
  act(() => {
    cluster.perform({ type: 'writeFile', path: 'early.yaml', text: manifest })
    terminal = connect()
  })
  lab.boot()
})

it('has the files and the terminal that the page sent before the first boot', () => {
  expect(press('ls\r')).toBe(`early.yaml\r\n${prompt}`)
  expect(apply()).toBe('configmap/a created\n')
  expect(frames.some((frame) => frame.type === 'outcome')).toBe(true)
})

it.each([
  ['k get nodes -o name', 'node/controlplane\nnode/node01\n'],
  ['k apply -f https://example.com/a.yaml', 'configmap/a unchanged\n'],
  ['ssh node01 -- ssh controlplane hostname', 'controlplane\n'],
  [
    'scp -r /etc/kubernetes/pki/ node01:/tmp; ssh node01 ls /tmp/pki/etcd/ca.crt',
    '/tmp/pki/etcd/ca.crt\n',
  ],
  ['scp -r node01:/tmp/pki /tmp/copy && diff -r /tmp/copy /etc/kubernetes/pki', ''],
  ['scp node01:/tmp/pki/sa.* /opt; echo /opt/sa*', '/opt/sa.key /opt/sa.pub\n'],
  [`k apply -f - <<EOF\n${manifest}EOF`, 'configmap/a unchanged\n'],
  ['k proxy >/dev/null & sleep 1; kill $!; wait; ! pgrep kubectl', ''],
  ['echo done!!', 'done!!\n'],
  ['whereis kubelet', 'kubelet: /usr/bin/kubelet\n'],
  ['grep -c "Started kubelet.service" /var/log/syslog', '1\n'],
  ['service sshd stop; hostname; service sshd start', 'controlplane\n'],
])('%s', (line, stdout) => {
  expect(type(line)).toEqual({ stdout, stderr: '', exitCode: 0 })
})

it('repeats a typed line with sudo !!', () => {
  press('id -u\r')
  expect(press('sudo !!\r')).toBe(`sudo id -u\r\n0\r\n${prompt}`)
})

it("opens another machine's file in the editor", () => {
  press('ssh node01\r')
  press('nano early.yaml\r')
  const { id, ...edit } = openedFile()
  expect(edit).toEqual({ path: 'node01:early.yaml', text: '', command: 'nano early.yaml' })
  act(() => terminal.send({ type: 'edited', id, text: 'remote' }))
  expect(press('cat early.yaml; exit\r')).toContain('remote\r\n')
})

it('closes the editor and opens a new shell when the machine restarts', () => {
  press('nano /etc/hosts\r')
  const { id } = openedFile()
  expect(perform({ type: 'restart', machine: 'controlplane' })).toContain(`closed.\r\n${prompt}`)
  expect(frames).toContainEqual({ type: 'editOver', id })
  expect(frames).toContainEqual({ type: 'mode', isRaw: false })
  expect(type('reboot; sleep 100').exitCode).toBe(255)
  expect(type('hostname').stdout).toBe('controlplane\n')
})

it('uses the workstation while the machine is off, and keeps /root', () => {
  type('echo a > notes; echo "alias g=grep" >> .bashrc')
  expect(type('lab powerOff controlplane').exitCode).toBe(0)
  expect(press('hostname\r')).toMatch(/lab powerOn controlplane\r\nuser@laptop:~\$ laptop/)
  expect(apply()).toContain("controlplane isn't running")
  const { files } = cluster.outcome({ objects: 0, commands: 0 }).state
  expect(files.map(({ path }) => path)).toEqual(['.bashrc', 'notes'])
  expect(press('lab powerOn controlplane\r')).toContain(prompt)
  expect(press('g a notes\r')).toBe(`a\r\n${prompt}`)
})

it('resumes the directory and exported variables of a shell that was hung up, on request', () => {
  const reconnect = (resume: string) =>
    act(() => {
      terminal.send({ type: 'hangUp' })
      const request = { method: 'POST', path: shellPath, query: { resume } } as const
      terminal = cluster.connect(request, (frame) => frames.push(frame))
    })
  const show = () => press('echo "$PWD,$do,$unexported,$SHLVL"\r')
  press('mkdir /opt/work; cd /opt/work; export do="-o yaml"; unexported=1\r')
  reconnect('true')
  expect(show()).toBe('/opt/work,-o yaml,,1\r\nroot@controlplane:/opt/work# ')
  press('rmdir /opt/work\r')
  reconnect('true')
  expect(show()).toBe(`/root,-o yaml,,1\r\n${prompt}`)
  reconnect('false')
  expect(show()).toBe(`/root,,,1\r\n${prompt}`)
})
