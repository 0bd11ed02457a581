import { VERSION_INFO } from '../api/machinery/discovery'
import { kubeadm } from '../cli/login/kubeadm/kubeadm'
import type { LoginOptions } from '../cli/login/machine-computer'
import { kubectlProgram } from '../cli/workstation/kubectl-program'
import { type ClusterSpec, podNetworkOf, podNetworksOf } from '../lab/spec'
import { ipv6OfMachine } from '../node/network/machine-ipv6'
import { balancerName, etcdHosts, outsideIp } from './addresses'
import { releaseImages } from './control-plane/images'
import { masterManifests } from './control-plane/manifests'
import { kubectlDial } from './kubectl-dial'
import { machineNetwork } from './machine-network'
import { administrator } from './outside'
import type { UserActions } from './user-actions/user-actions'

/**
 * Returns the cluster-specific programs and network settings for an ssh session on a machine.
 * kubeadm is installed only on Nodes.
 */
export function loginOptions(
  { spec, actions }: { readonly spec: ClusterSpec; readonly actions: UserActions },
  { isNode, master }: { readonly isNode: boolean; readonly master?: number | undefined },
): LoginOptions {
  const release = {
    build: VERSION_INFO as { readonly [field: string]: string },
    images: releaseImages(),
    endpoint: `${balancerName}:6443`,
    manifests: master === undefined ? {} : masterManifests(spec, master),
  }
  const [, podRange6] = podNetworksOf(spec).split(',')
  return {
    network: machineNetwork,
    // The only machines with sshd that aren't Nodes are hosted masters and external etcd members.
    isControlPlane: !isNode || master !== undefined,
    podRange: podNetworkOf(spec),
    ...(podRange6 ? { ipv6: { podRange: podRange6, addressOf: ipv6OfMachine } } : {}),
    gateway: outsideIp,
    etcd: etcdHosts(spec),
    programs: (env) => ({
      kubectl: kubectlProgram({
        dial: kubectlDial(env, actions),
        onExit: (args, error) => actions.recordKubectl(args, error),
      }),
      ...(isNode ? { kubeadm: kubeadm(env, release, administrator) } : {}),
    }),
  }
}
