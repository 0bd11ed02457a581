// Creates kube-scheduler from its flags and its configuration file.

import { ignoredOptions } from '../../api/machinery/not-simulated'
import type { PkiFileReader } from '../../api/pki/files'
import { healthPorts } from '../../client/healthz'
import type { LoadedConfiguration } from '../../control-plane/scheduler/configuration/configuration'
import {
  defaultSchedulerClientLimit,
  kubeScheduler,
} from '../../control-plane/scheduler/kube-scheduler'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { SandboxConfig } from '../../node/runtime/cri'
import { LazyModule } from '../../sim/lazy-module'
import { reportNotice } from '../../sim/notices'
import { apiServerOf } from '../addresses'
import { clientLimit } from './client-limit'
import { type ComponentFactory, withModule } from './command'
import { loadClientConfig, loadInClusterConfig } from './credentials'
import type { ComponentFlags } from './flags'
import { withHealth } from './secure-serving'
import { commandFailed } from './startup-failure'

const configurationModule = new LazyModule(
  () => import('../../control-plane/scheduler/configuration/configuration'),
)

interface SchedulerHost {
  readonly spec: ClusterSpec
  readonly machineIp: string
  /** Undefined on a hosted master. */
  readonly pod?: SandboxConfig
}

export function schedulerComponent(host: SchedulerHost): ComponentFactory {
  const create: ComponentFactory = (flags, read, open) => {
    const path = flags.text('config')
    const leaderElect = flags.boolean('leader-elect')
    const election = electionFlags(flags)
    const kubeconfig = host.pod ? flags.text('kubeconfig') : '/etc/kubernetes/scheduler.conf'
    const limit = clientLimit(flags, host.spec, defaultSchedulerClientLimit)
    const fromFlags = { clientConnection: { ...limit, kubeconfig } }
    const hasDefaults = !path && leaderElect !== false && !Object.values(election).some(Boolean)
    if (hasDefaults) return createScheduler(host, fromFlags, open)
    const text = path ? read(path) : undefined
    if (path && text === undefined) return commandFailed(`open ${path}: no such file or directory`)
    return withModule(configurationModule, ({ loadConfiguration }) => {
      const loaded = loadConfiguration(text, { ...election, leaderElect })
      if (typeof loaded === 'string') return commandFailed(loaded)
      // With a file, the deprecated flags for the connection are ignored.
      return createScheduler(host, path ? loaded : { ...loaded, ...fromFlags }, open)
    })
  }
  return (flags, ...files) => {
    const program = create(flags, ...files)
    return 'exitCode' in program ? program : withHealth(flags, healthPorts.scheduler, program)
  }
}

function electionFlags(flags: ComponentFlags) {
  return {
    leaseDuration: flags.text('leader-elect-lease-duration'),
    renewDeadline: flags.text('leader-elect-renew-deadline'),
    retryPeriod: flags.text('leader-elect-retry-period'),
    resourceLock: flags.text('leader-elect-resource-lock'),
    resourceName: flags.text('leader-elect-resource-name'),
    resourceNamespace: flags.text('leader-elect-resource-namespace'),
  }
}

function createScheduler(
  { spec, machineIp, pod }: SchedulerHost,
  { clientConnection = {}, unsimulated = [], ...settings }: LoadedConfiguration,
  open: PkiFileReader,
): ReturnType<ComponentFactory> {
  const { kubeconfig, qps, burst } = clientConnection
  const config = kubeconfig
    ? loadClientConfig(kubeconfig, open, machineIp)
    : loadInClusterConfig(apiServerOf(spec), open)
  if (typeof config === 'string') return commandFailed(config)
  const defaults = defaultSchedulerClientLimit
  const limit = { qps: qps || defaults.qps, burst: burst || defaults.burst }
  const hostname = pod?.hostNetwork ? undefined : pod?.hostname
  return (env) => {
    const gap = ignoredOptions(unsimulated, 'field', 'field')
    reportNotice(env, gap, (notice) => `W configfile.go:59] ${notice}`)
    return kubeScheduler({ ...settings, ...config, hostname, clientLimit: limit })(env)
  }
}
