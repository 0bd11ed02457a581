import { buildInfo, releases } from '../api/machinery/releases'
import { programName } from '../cli/login/installed-tools'
import { kubeadm } from '../cli/login/kubeadm/kubeadm'
import type { LoginOptions } from '../cli/login/machine-computer'
import { kubeletProgram } from '../cli/login/programs/kubelet'
import { kubectlProgram } from '../cli/workstation/kubectl-program'
import { type ClusterSpec, podNetworkOf, podNetworksOf } from '../lab/spec'
import { ipv6OfMachine } from '../node/network/machine-ipv6'
import type { ProcessEnv } from '../sim/process'
import { balancerName, etcdHosts, outsideIp } from './addresses'
import { releaseImages } from './control-plane/images'
import { masterManifests } from './control-plane/manifests'
import { kubectlDial } from './kubectl-dial'
import { machineNetwork } from './machine-network'
import { administrator } from './outside'
import type { UserActions } from './user-actions/user-actions'

/**
 * Returns the cluster-specific programs and network settings for an ssh session on a machine.
 * `master` is the machine's number if it is a master that is a Node.
 */
export function loginOptions(
  { spec, actions }: { readonly spec: ClusterSpec; readonly actions: UserActions },
  master?: number,
): LoginOptions {
  const release = {
    images: releaseImages(),
    endpoint: `${balancerName}:6443`,
    manifests: master === undefined ? {} : masterManifests(spec, master),
  }
  const programsOf = (env: ProcessEnv, version: string) => {
    const build = buildInfo(version)
    const kubectl = kubectlProgram({
      dial: kubectlDial(env, actions),
      onExit: (args, error) => actions.recordKubectl(args, error),
      build,
    })
    return [
      [programName('kubeadm', version), kubeadm(env, { ...release, build }, administrator)],
      [programName('kubectl', version), kubectl],
      [programName('kubelet', version), kubeletProgram(version)],
    ] as const
  }
  const [, podRange6] = podNetworksOf(spec).split(',')
  return {
    network: machineNetwork,
    podRange: podNetworkOf(spec),
    ...(podRange6 ? { ipv6: { podRange: podRange6, addressOf: ipv6OfMachine } } : {}),
    gateway: outsideIp,
    etcd: etcdHosts(spec),
    programs: (env) => Object.fromEntries(releases.flatMap((version) => programsOf(env, version))),
  }
}
