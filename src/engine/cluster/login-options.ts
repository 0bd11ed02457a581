import { buildInfo, releases } from '../api/machinery/releases'
import { type ClusterSpec, podNetworkOf, podNetworksOf } from '../lab/spec/spec'
import { ipv6OfMachine } from '../node/network/machine-ipv6'
import { LazyModule } from '../sim/lazy-module'
import type { ProcessEnv } from '../sim/process'
import { programName } from '../terminal-tools/login/installed-tools'
import type { LoginOptions } from '../terminal-tools/login/machine-computer'
import { kubeletProgram } from '../terminal-tools/login/programs/kubelet'
import { kubectlProgram } from '../terminal-tools/workstation/kubectl-program'
import { lazyProgram } from '../userland/shell/lazy-program'
import { routerIp } from './addresses'
import type { InstalledNode } from './control-plane/node-files'
import { machineNetwork } from './machine-network'
import { podKubectl } from './pod-kubectl'
import type { UserActions } from './user-actions/user-actions'
import { kubectlDial } from './workstation/kubectl-dial'

const kubeadmModule = new LazyModule(() => import('./machines/kubeadm-host'))

/**
 * Returns the cluster-specific programs and network settings for an ssh session on a machine.
 * `node` is undefined unless the machine is a Node.
 */
export function loginOptions(
  { spec, actions }: { readonly spec: ClusterSpec; readonly actions: UserActions },
  node?: InstalledNode,
): LoginOptions {
  const programsOf = (env: ProcessEnv, version: string) => {
    const build = buildInfo(version)
    const kubectl = kubectlProgram({
      dial: kubectlDial(env, actions),
      onExit: (args, error) => actions.recordKubectl(args, error),
      onWriteEnd: (end) =>
        actions.recordWrite(end, env.causes.currentAction?.id ?? 0, env.clock.monotonic()),
      build,
    })
    return [
      ...(node
        ? [
            [
              programName('kubeadm', version),
              lazyProgram(kubeadmModule, (loaded) =>
                loaded.kubeadmOn(env, { spec, node, version }),
              ),
            ] as const,
          ]
        : []),
      [programName('kubectl', version), kubectl],
      [programName('kubelet', version), kubeletProgram(version)],
    ] as const
  }
  const [, podRange6] = podNetworksOf(spec).split(',')
  return {
    network: (env) => Object.assign(machineNetwork(env), { device: spec.networkDevice }),
    podRange: podNetworkOf(spec),
    ...(podRange6 ? { ipv6: { podRange: podRange6, addressOf: ipv6OfMachine } } : {}),
    gateway: spec.firstNodeIp?.replace(/\d+$/, '1') ?? routerIp,
    programs: (env) => ({
      ...Object.fromEntries(releases.flatMap((version) => programsOf(env, version))),
      'pod-kubectl': podKubectl(env, spec),
    }),
  }
}
