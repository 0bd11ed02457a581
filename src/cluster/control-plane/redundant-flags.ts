// Finds the flags of a component that have no effect. A flag is simulated if the component reads it
// when it starts, so the table lists only the exceptions.
import { notSimulatedNotice, optionNames } from '../../api/machinery/not-simulated'
import type { ProcessEnv } from '../../sim/process'
import type { Flags } from './flags'

const pki = '/etc/kubernetes/pki'
const common = 'profiling=false contention-profiling=false logging-format=text'
const controller = `cluster-name leader-elect=true
  use-service-account-credentials=true cluster-cidr`

/**
 * The flags whose real effect already holds, by program: `name` with any value, or `name=value`.
 * `$IP` and `$NODE` stand for the machine's address and name.
 */
const redundantFlags: { readonly [program: string]: string } = {
  etcd: `auto-tls=false peer-auto-tls=false listen-peer-urls=https://$IP:2380
    listen-client-urls=https://127.0.0.1:2379,https://$IP:2379
    feature-gates=InitialCorruptCheck=true`,
  'kube-apiserver': `allow-privileged=true enable-aggregator-routing=true
    kubelet-client-key=${pki}/apiserver-kubelet-client.key service-account-lookup=true
    kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
    proxy-client-key-file=${pki}/front-proxy-client.key`,
  'kube-controller-manager': `${controller} cloud-provider=external service-cluster-ip-range
    node-cidr-mask-size`,
  'cloud-controller-manager': `${controller} allocate-node-cidrs=false cloud-provider=kubarium`,
  'kube-scheduler': 'leader-elect=true',
  'kube-proxy': 'hostname-override=$NODE',
  'cluster-autoscaler': 'cloud-provider=kubarium',
  kubelet: 'cgroup-driver=systemd cluster-domain=cluster.local fail-swap-on register-node=true',
}

/** Returns the flags that a program hasn't read and that aren't redundant, with their dashes. */
export function unsimulatedFlags(
  program: string,
  flags: Flags,
  self?: ProcessEnv['self'],
): readonly string[] {
  const list = `${common} ${redundantFlags[program] ?? ''}`
  const redundant = optionNames(
    self ? list.replaceAll('$IP', self.ip).replaceAll('$NODE', self.machine) : list,
  )
  return flags.unread
    .filter(([name, value]) => !redundant.includes(name) && !redundant.includes(`${name}=${value}`))
    .map(([name, value]) =>
      redundant.some((entry) => entry.startsWith(`${name}=`)) ? `--${name}=${value}` : `--${name}`,
    )
}

/** Logs the notice for a component's unsimulated flags. Call it after the component has read its flags. */
export function logUnsimulatedFlags(env: ProcessEnv, program: string, flags: Flags): void {
  const msg = notSimulatedNotice(unsimulatedFlags(program, flags, env.self))
  if (msg === undefined) return
  const line = program === 'etcd' ? JSON.stringify({ level: 'warn', msg }) : `W flags.go:64] ${msg}`
  env.note('program.output', line)
}
