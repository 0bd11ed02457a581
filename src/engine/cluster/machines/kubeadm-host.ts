// Gives the `kubeadm` program the manifests and objects from which a cluster's first boot is built.
import { buildInfo, initialVersion } from '../../api/machinery/releases'
import type { ClusterSpec } from '../../lab/spec/spec'
import { runtimeKinds } from '../../node/runtime/runtime-kind'
import type { ProcessEnv } from '../../sim/process'
import type { ClusterSettings, ObjectPhase } from '../../terminal-tools/login/kubeadm/call'
import { kubeadm } from '../../terminal-tools/login/kubeadm/kubeadm'
import type { Program } from '../../userland/shell/process'
import { fitToNodes } from '../add-ons/fit-to-nodes'
import { cloudManagerRoles, policyAgentRoles } from '../add-ons/roles'
import type { Manifests } from '../add-ons/shared-manifests'
import { dnsAddOn, proxyAddOn } from '../control-plane/essential-add-ons'
import { releaseImages } from '../control-plane/images'
import { clusterConfiguration, kubeletConfiguration } from '../control-plane/kubeadm-config'
import * as roles from '../control-plane/kubeadm-roles'
import { masterManifests } from '../control-plane/manifests'
import { type InstalledNode, instanceFiles } from '../control-plane/node-files'
import { cloudManagerKubeconfig, installedAuthority } from '../control-plane/pki'

function objectsOf(spec: ClusterSpec, phase: ObjectPhase, settings: ClusterSettings): Manifests {
  const proxy = proxyAddOn(settings, settings.kubernetesVersion)
  const byPhase = {
    admin: [roles.adminBinding, ...(spec.provider === 'cloud' ? cloudManagerRoles : [])],
    'upload-config': roles.configurationRoles,
    'bootstrap-token': [...roles.bootstrapRoles, roles.kubeletClientBinding],
    'addon/coredns': dnsAddOn(settings),
    'addon/kube-proxy': [roles.proxyBinding, ...policyAgentRoles, ...proxy],
  }
  return byPhase[phase].map(([ref, object]) => [ref, fitToNodes(object, ref.kind, spec.nodes)])
}

interface Installation {
  readonly spec: ClusterSpec
  readonly node: InstalledNode
  /** The release of the executable. */
  readonly version: string
}

export function kubeadmOn(env: ProcessEnv, { spec, node, version }: Installation): Program {
  return kubeadm(env, {
    build: buildInfo(version),
    machine: node,
    isMaster: node.master !== undefined,
    runtimeSocket: runtimeKinds[node.runtime ?? 'containerd'].socket,
    installed: {
      ca: installedAuthority(spec).certificate.pem,
      cluster: clusterConfiguration(spec),
      kubelet: kubeletConfiguration(spec),
    },
    cloudKubeconfig: spec.provider === 'cloud' ? cloudManagerKubeconfig : undefined,
    kubeletFiles: instanceFiles(spec, node),
    images: releaseImages,
    objects: (phase, settings) => objectsOf(spec, phase, settings),
    manifests: (settings) => {
      const manifests = node.master ? masterManifests(spec, node.master, settings) : {}
      const retag = (text: string) =>
        text.replace(`:${initialVersion}\n`, `:${settings.kubernetesVersion}\n`)
      return Object.fromEntries(
        Object.entries(manifests).map(([name, text]) => [name, retag(text)]),
      )
    },
  })
}
