// Finds and reports the flags of a component that have no effect.
import { ignoredOptions, optionEntries, optionNames } from '../../api/machinery/not-simulated'
import { reportNotice } from '../../sim/notices'
import type { ProcessEnv } from '../../sim/process'
import { unsimulatedControllers } from './controller-flags'
import { flagSupport } from './flag-support'
import { type ComponentFlags, parseBoolean } from './flags'

type Self = Pick<ProcessEnv['self'], 'ip' | 'machine'>

/**
 * A program without a table in `flagSupport` simulates the flags that it reads when it starts. These
 * are its other flags whose real effect already holds: `name` with any value, or `name=value`.
 */
const redundantFlags: { readonly [program: string]: string } = {
  'cloud-controller-manager': `allocate-node-cidrs=false cloud-provider=kubarium cluster-cidr
    cluster-name leader-elect=true use-service-account-credentials=true`,
  'kube-proxy': 'hostname-override=$NODE',
  'cluster-autoscaler': 'cloud-provider=kubarium',
  kubelet: 'cgroup-driver=systemd',
}
const common = 'profiling=false contention-profiling=false logging-format=text'

/** kubeadm's flags whose effect stays when they are removed. */
export const assumedFlags: { readonly [program: string]: string } = {
  etcd: 'listen-client-urls listen-peer-urls',
  'kube-apiserver': `allow-privileged kubelet-client-key proxy-client-key-file
    service-cluster-ip-range`,
  'kube-controller-manager': 'allocate-node-cidrs cluster-cidr use-service-account-credentials',
}

/** Returns the given flags that have no effect, with their dashes. */
export function unsimulatedFlags(
  program: string,
  flags: ComponentFlags,
  self?: Self,
): readonly string[] {
  const table = flagSupport[program]
  const entries = optionEntries(
    (table?.ignored ?? `${common} ${redundantFlags[program] ?? ''}`)
      .replaceAll('$IP', self?.ip ?? '')
      .replaceAll('$NODE', self?.machine ?? '')
      .replaceAll('$PKI', '/etc/kubernetes/pki'),
  )
  const given = table
    ? [...flags.all].filter(([name]) => entries.has(name))
    : flags.unread.filter(([name]) => entries.get(name)?.length !== 0)
  return given.flatMap(([name, value]) => {
    if (name === 'runtime-config') return changedApis(flags).map((api) => `--${name}=${api}`)
    const exempt = entries.get(name) ?? []
    if (exempt.includes(value) || exempt.includes(String(parseBoolean(value)))) return []
    return exempt.length > 0 ? `--${name}=${value}` : `--${name}`
  })
}

/** The entries of `--runtime-config` that differ from the default, which serves only stable APIs. */
function changedApis(flags: ComponentFlags): readonly string[] {
  const defaultEntry = /(\bv\d+|^api\/ga)(=true)?$|(alpha|beta)\d*=false$/
  return flags.list('runtime-config').filter((entry) => !defaultEntry.test(entry))
}

/** Call this after the component has read its flags. */
export function reportUnsimulatedFlags(
  env: ProcessEnv,
  program: string,
  flags: ComponentFlags,
): void {
  const removed = optionNames(assumedFlags[program]).filter((name) => !flags.text(name))
  const gap = ignoredOptions([
    ...unsimulatedFlags(program, flags, env.self),
    ...(program === 'kube-controller-manager' ? unsimulatedControllers(flags) : []),
    ...(flags.list('service-account-issuer').length > 1
      ? ['a second --service-account-issuer']
      : []),
    ...removed.map((name) => `the removal of --${name}`),
  ])
  reportNotice(
    env,
    gap,
    program === 'etcd' ? (msg) => JSON.stringify({ level: 'warn', msg }) : undefined,
  )
}
