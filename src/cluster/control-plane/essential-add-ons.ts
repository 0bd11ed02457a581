// The objects of kubeadm's phases `addon/kube-proxy` and `addon/coredns`.
import * as resources from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec'
import type { Manifests } from '../add-ons/shared-manifests'
import { dnsAddress } from '../addresses'
import { dnsConfiguration, dnsDeployment, dnsRole, dnsRoleBinding, dnsService } from './dns-add-on'
import { proxyConfiguration, proxyDaemonSet } from './proxy-add-on'

const serviceAccount = (name: string) => ({ metadata: { name, namespace: 'kube-system' } })

export const proxyAddOn = (spec: ClusterSpec, version?: string): Manifests => [
  [resources.CONFIGMAPS, proxyConfiguration(spec)],
  [resources.SERVICEACCOUNTS, serviceAccount('kube-proxy')],
  [resources.DAEMONSETS, proxyDaemonSet(version)],
]

export const dnsAddOn = (spec: ClusterSpec): Manifests => [
  [resources.CONFIGMAPS, dnsConfiguration],
  [resources.SERVICEACCOUNTS, serviceAccount('coredns')],
  [resources.CLUSTERROLES, dnsRole],
  [resources.CLUSTERROLEBINDINGS, dnsRoleBinding],
  [resources.SERVICES, dnsService(dnsAddress(spec))],
  [resources.DEPLOYMENTS, dnsDeployment],
]
