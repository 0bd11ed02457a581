// The objects of kubeadm's phases `addon/kube-proxy` and `addon/coredns`.
import * as resources from '../../api/resources'
import { dnsAddress, type Networking } from '../../terminal-tools/login/kubeadm/networking'
import type { Manifests } from '../add-ons/shared-manifests'
import { dnsConfiguration, dnsDeployment, dnsRole, dnsRoleBinding, dnsService } from './dns-add-on'
import { proxyConfiguration, proxyDaemonSet } from './proxy-add-on'

const serviceAccount = (name: string) => ({ metadata: { name, namespace: 'kube-system' } })

export const proxyAddOn = (networking: Networking, version?: string): Manifests => [
  [resources.CONFIGMAPS, proxyConfiguration(networking)],
  [resources.SERVICEACCOUNTS, serviceAccount('kube-proxy')],
  [resources.DAEMONSETS, proxyDaemonSet(version)],
]

export const dnsAddOn = (
  networking: Networking,
  replicas = dnsDeployment.spec.replicas,
): Manifests => [
  [resources.CONFIGMAPS, dnsConfiguration],
  [resources.SERVICEACCOUNTS, serviceAccount('coredns')],
  [resources.CLUSTERROLES, dnsRole],
  [resources.CLUSTERROLEBINDINGS, dnsRoleBinding],
  [resources.SERVICES, dnsService(dnsAddress(networking.serviceSubnet))],
  [resources.DEPLOYMENTS, { ...dnsDeployment, spec: { ...dnsDeployment.spec, replicas } }],
]
