// Mistakes and settings of an operator, typed over ssh.
import type { TypedLineResult } from '#engine/lab/commands/commands'
import type { Future } from '#engine/sim/task'
import { seconds } from '#engine/sim/time'
import type { InvariantReporter } from '../checkers/reporter'
import type { Scenario } from '../scenario/scenario'
import { anyMaster, anyNode, type SwarmFault } from './faults'

interface Change {
  readonly pickMachine: typeof anyNode
  readonly apply: string
  /** Also succeeds if `apply` never ran, or ran only in part. */
  readonly undo: string
}

const manifests = '/etc/kubernetes/manifests'
const kubeletConfig = '/var/lib/kubelet/config.yaml'
const restartKubelet = 'systemctl restart kubelet'

const moveAway = (pickMachine: typeof anyNode, directory: string, name: string): Change => ({
  pickMachine,
  apply: `test -e /root/${name} || mv ${directory}/${name} /root`,
  undo: `test ! -e /root/${name} || mv /root/${name} ${directory}`,
})

const kubeletSetting = (line: string): Change => ({
  pickMachine: anyNode,
  apply: `echo "${line}" >> ${kubeletConfig} && ${restartKubelet}`,
  undo: `sed -i "\\,^${line},d" ${kubeletConfig} && ${restartKubelet}`,
})

const flag = (component: string, text: string): Change => ({
  pickMachine: anyMaster,
  apply: `sed -i "s,^    - ${component}$,&\\n    - ${text}," ${manifests}/${component}.yaml`,
  undo: `sed -i "\\,${text},d" $(find ${manifests} /root -name ${component}.yaml)`,
})

const changes: readonly Change[] = [
  {
    pickMachine: anyNode,
    apply: `fallocate -l 1G /swap && mkswap /swap && swapon /swap && ${restartKubelet}`,
    undo: `swapoff -a && ${restartKubelet}`,
  },
  {
    pickMachine: anyNode,
    apply: 'sysctl -w net.ipv4.ip_forward=0',
    undo: 'sysctl -w net.ipv4.ip_forward=1',
  },
  { pickMachine: anyNode, apply: 'modprobe -r br_netfilter', undo: 'modprobe br_netfilter' },
  moveAway(anyNode, '/etc/cni', 'net.d'),
  moveAway(anyNode, '/opt/cni', 'bin'),
  moveAway(anyMaster, manifests, 'etcd.yaml'),
  moveAway(anyMaster, manifests, 'kube-apiserver.yaml'),
  kubeletSetting('resolvConf: /missing'),
  kubeletSetting('serverTLSBootstrap: true'),
  kubeletSetting('shutdownGracePeriod: 10s'),
  kubeletSetting('shutdownGracePeriod: soon'),
  flag('kube-apiserver', '--anonymous-auth=false'),
  flag('kube-apiserver', '--audit-policy-file=/missing'),
  flag('kube-apiserver', '--admission-control-config-file=/missing'),
  flag('kube-scheduler', '--config=/missing'),
  flag('kube-scheduler', '--secure-port=10300'),
]

/** Makes random changes on machines, and remembers how to undo them. */
export class RandomOperator {
  readonly #c: Scenario
  readonly #reporter: InvariantReporter
  readonly #undoLines = new Set<string>()
  readonly #typed: Future<TypedLineResult>[] = []

  constructor(c: Scenario, reporter: InvariantReporter) {
    this.#c = c
    this.#reporter = reporter
  }

  readonly fault: SwarmFault = (c, random, heal) => {
    const { pickMachine, apply, undo } = changes[random.below(changes.length)]!
    const machine = pickMachine(c, random)
    const overSsh = (script: string) => `ssh root@${machine} '${script}'`
    this.#undoLines.add(overSsh(undo))
    this.#type(overSsh(apply)).onDone(({ exitCode }) => {
      if (exitCode === 0) this.#reporter.sometimes('an operator changed a machine')
    })
    heal(seconds(random.between(5, 90)), () => this.#type(overSsh(undo)))
  }

  /**
   * Undoes every change again, because an earlier attempt may have found its machine off. Call it
   * after the other faults are healed.
   */
  undoAll(advanceUntil: (done: () => boolean) => void): void {
    const c = this.#c
    const isUp = () => c.sim.machines.every(({ power }) => power === 'on')
    advanceUntil(() => isUp() && this.#typed.every(({ done }) => done))
    for (const line of this.#undoLines) {
      const result = c.inject('swarm.undo', () => this.#type(line))
      advanceUntil(() => result.done)
      c.expect(`${line}: ${result.value?.stderr}`, result.value?.exitCode === 0)
    }
  }

  #type(line: string): Future<TypedLineResult> {
    const free = this.#typed.findIndex(({ done }) => done)
    const shell = free < 0 ? this.#typed.length : free
    const result = this.#c.cluster.type({ session: `operator-${shell}`, line })
    if (typeof result === 'string') return this.#c.fail(result)
    this.#typed[shell] = result
    return result
  }
}
