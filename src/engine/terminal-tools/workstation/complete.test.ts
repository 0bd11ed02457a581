import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import type { Connection } from '../../client/connection'
import { shellPath } from '../../lab/lab'
import { seconds } from '../../sim/time'

const lab = scenario({ masters: 1, workers: 1 })
const { sim } = lab.cluster
let terminal: Connection

function typeLine(line: string) {
  sim.inject('test.type', () => terminal.send({ type: 'bytes', channel: 0, bytes: `${line}\r` }))
  lab.advance(seconds(2))
}

/** Returns the line as it would read after each offered completion. */
function completionsFor(line: string): readonly string[] {
  let found: ReturnType<typeof lab.cluster.complete>
  sim.runReadOnly(() => {
    found = lab.cluster.complete({ kind: 'completion', shell: 'a', line })
  })
  const { from, words } = found?.value ?? { from: 0, words: ['no response'] }
  return words.map((word) => line.slice(0, from) + word)
}

beforeAll(() => {
  lab.boot()
  sim.inject('test.open', () => {
    const request = { method: 'POST', path: shellPath, query: { shell: 'a' } } as const
    terminal = lab.cluster.connect(request, () => {})
  })
  typeLine('mkdir -p work/deep; cd work; touch web.yaml "my notes"; alias kc=kubectl')
  typeLine('kubectl config set-context --current --namespace=kube-system')
})

it.each([
  ['whoa', ['whoami']],
  ['kube', ['kubectl', 'kubectx', 'kubens']],
  ['kubectl ge', ['kubectl get']],
  ['k get no', ['k get nodes']],
  ['kc get no', ['kc get nodes']],
  ['helm get v', ['helm get values']],
  ['minikube addons e', ['minikube addons enable']],
  ['sudo kubectl get nodes wo', ['sudo kubectl get nodes worker-1']],
  ['watch -n 1 k get nodes wo', ['watch -n 1 k get nodes worker-1']],
  ['for n in $(kubectl get nodes wo', ['for n in $(kubectl get nodes worker-1']],
  ['kubectl get pods etcd', ['kubectl get pods etcd-master-1']],
  ['kubectl get pods --namespace=kube-s', ['kubectl get pods --namespace=kube-system']],
  ['kubectl get pods -o wi', ['kubectl get pods -o wide']],
  ['kubectl apply -f w', ['kubectl apply -f web.yaml']],
  ['kubectl get pods > w', ['kubectl get pods > web.yaml']],
  ['cat ', ['cat deep/', 'cat my\\ notes', 'cat web.yaml']],
  ['cat "my', ['cat "my notes"']],
  ['cd ', ['cd deep/']],
  ['cat ~/wo', ['cat ~/work/']],
  ['cat $HOME/work/we', ['cat $HOME/work/web.yaml']],
  ['echo $OLDP', ['echo $OLDPWD']],
  ['kubectl get nodes x', []],
  ['lab power', ['lab powerOff', 'lab powerOn']],
  ['lab powerOff wo', ['lab powerOff worker-1']],
  ['lab powerOff worker-1 --h', ['lab powerOff worker-1 --how']],
  ['lab isolate master-1 --from p', ['lab isolate master-1 --from peers']],
  ['lab request --from i', ['lab request --from internet']],
])('completes `%s`', (line, expected) => {
  expect(completionsFor(line)).toEqual(expected)
})

it("completion doesn't change the trace hash", () => {
  const before = sim.traceHash()
  completionsFor('kubectl get pods et')
  expect(sim.traceHash()).toBe(before)
})

it('offers nothing while a program is in the foreground', () => {
  typeLine('cat')
  expect(completionsFor('kube')).toEqual([])
})

it("completes a container's files only while a shell is open in it", () => {
  const pod = 'kube-system/etcd-master-1'
  const request = { kind: 'completion', container: 'web', line: 'cat /etc/host' } as const
  typeLine('\x03')
  typeLine('kubectl run web -n default --image=nginx')
  lab.advance(seconds(20))
  expect(lab.cluster.inspect({ ...request, pod: 'default/web' })).toBeUndefined()
  typeLine('kubectl exec -it -n default web -- bash')
  expect(lab.cluster.inspect({ ...request, pod: 'default/web' })).toEqual({
    kind: 'completion',
    from: 4,
    words: ['/etc/host.conf', '/etc/hostname', '/etc/hosts'],
  })
  expect(lab.cluster.inspect({ ...request, pod })).toBeUndefined()
})
