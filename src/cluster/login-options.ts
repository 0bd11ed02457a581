import { buildInfo, initialVersion, releases } from '../api/machinery/releases'
import { programName } from '../cli/login/installed-tools'
import type { KubeadmHost } from '../cli/login/kubeadm/call'
import { kubeadm } from '../cli/login/kubeadm/kubeadm'
import type { LoginOptions } from '../cli/login/machine-computer'
import { kubeletProgram } from '../cli/login/programs/kubelet'
import { kubectlProgram } from '../cli/workstation/kubectl-program'
import { type ClusterSpec, podNetworkOf, podNetworksOf } from '../lab/spec'
import { ipv6OfMachine } from '../node/network/machine-ipv6'
import type { ProcessEnv } from '../sim/process'
import { fitToNodes } from './add-ons/fit-to-nodes'
import { routerIp } from './addresses'
import { dnsAddOn, proxyAddOn } from './control-plane/essential-add-ons'
import { releaseImages } from './control-plane/images'
import * as roles from './control-plane/kubeadm-roles'
import { masterManifests } from './control-plane/manifests'
import { type InstalledNode, instanceFiles } from './control-plane/node-files'
import { certificateHost } from './control-plane/pki'
import { machineNetwork } from './machine-network'
import { podKubectl } from './pod-kubectl'
import type { UserActions } from './user-actions/user-actions'
import { kubectlDial } from './workstation/kubectl-dial'

function kubeadmHost(spec: ClusterSpec, node: InstalledNode): Omit<KubeadmHost, 'build'> {
  const manifests = (version: string) => {
    const installed = Object.entries(node.master ? masterManifests(spec, node.master) : {})
    const retag = (text: string) => text.replace(`:${initialVersion}\n`, `:${version}\n`)
    return Object.fromEntries(installed.map(([name, text]) => [name, retag(text)]))
  }
  const objects: KubeadmHost['objects'] = (phase, version) => {
    const byPhase = {
      'upload-config': roles.configurationRoles,
      'bootstrap-token': [...roles.bootstrapRoles, roles.kubeletClientBinding],
      'addon/coredns': dnsAddOn(spec),
      'addon/kube-proxy': [roles.proxyBinding, ...proxyAddOn(spec, version)],
    }
    return byPhase[phase].map(([ref, object]) => [ref, fitToNodes(object, ref.kind, spec.nodes)])
  }
  const machine = certificateHost(spec, node)
  const kubeletFiles = instanceFiles(spec, node)
  return { machine, objects, images: releaseImages, manifests, kubeletFiles }
}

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
      build,
    })
    return [
      ...(node
        ? [
            [
              programName('kubeadm', version),
              kubeadm(env, { ...kubeadmHost(spec, node), build }),
            ] as const,
          ]
        : []),
      [programName('kubectl', version), kubectl],
      [programName('kubelet', version), kubeletProgram(version)],
    ] as const
  }
  const [, podRange6] = podNetworksOf(spec).split(',')
  return {
    network: machineNetwork,
    podRange: podNetworkOf(spec),
    ...(podRange6 ? { ipv6: { podRange: podRange6, addressOf: ipv6OfMachine } } : {}),
    gateway: routerIp,
    programs: (env) => ({
      ...Object.fromEntries(releases.flatMap((version) => programsOf(env, version))),
      'pod-kubectl': podKubectl(env, spec),
    }),
  }
}
