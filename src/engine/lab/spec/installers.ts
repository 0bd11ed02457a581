// The conventions of the tools with which courses create their clusters.
import type { ClusterSpec, InstallerName, ListedNode } from './spec'

interface Installer {
  /** `number` counts the nodes of one role from 1. Undefined for the names of an exam cluster. */
  nodeName?(spec: ClusterSpec, role: ListedNode['role'], number: number): string
  /** The name of the kubeconfig's context, cluster and user. Undefined for kubeadm's names. */
  contextName?(spec: ClusterSpec): string
  /** Whether the masters keep kubeadm's NoSchedule taint. */
  taintsMasters(spec: ClusterSpec): boolean
  /** A merge patch of the labels that kubeadm gives a master. */
  masterLabels?(spec: ClusterSpec, node: string): { readonly [key: string]: string | null }
  /** Undefined for kubeadm's number of CoreDNS pods. */
  dnsReplicas?(spec: ClusterSpec): number | undefined
  /** The difference between the addresses of two successive nodes. */
  readonly addressStep: number
}

export const clusterNameOf = (spec: ClusterSpec): string =>
  spec.clusterName ?? spec.installer ?? 'kubernetes'

/** The position of a node among all nodes, from 1. */
export const nodePosition = (
  spec: ClusterSpec,
  role: ListedNode['role'],
  number: number,
): number => (role === 'master' ? number : spec.masters + number)

const hasSeveralNodes = ({ masters, workers }: ClusterSpec) => masters + workers > 1

export const minikubeLabels = (spec: ClusterSpec, node: string) => ({
  'minikube.k8s.io/name': clusterNameOf(spec),
  'minikube.k8s.io/primary': String(node === clusterNameOf(spec)),
})

const installers: { readonly [name in InstallerName]: Installer } = {
  minikube: {
    nodeName(spec, role, number) {
      const position = nodePosition(spec, role, number)
      return clusterNameOf(spec) + (position > 1 ? `-m${String(position).padStart(2, '0')}` : '')
    },
    contextName: clusterNameOf,
    taintsMasters: () => false,
    masterLabels: minikubeLabels,
    dnsReplicas: ({ masters }) => (masters === 1 ? 1 : undefined),
    addressStep: 1,
  },
  kind: {
    nodeName: (spec, role, number) =>
      `${clusterNameOf(spec)}-${role === 'master' ? 'control-plane' : role}${number > 1 ? number : ''}`,
    contextName: (spec) => `kind-${clusterNameOf(spec)}`,
    taintsMasters: hasSeveralNodes,
    masterLabels: (spec) => ({
      'node.kubernetes.io/exclude-from-external-load-balancers': hasSeveralNodes(spec) ? '' : null,
    }),
    addressStep: 1,
  },
  killercoda: { taintsMasters: hasSeveralNodes, addressStep: 256 },
}

/** Undefined if the spec names none. */
export const installerOf = ({ installer }: ClusterSpec): Installer | undefined =>
  installer && installers[installer]

/** Whether ordinary pods run on the masters from the start. */
export const hasUntaintedMasters = (spec: ClusterSpec): boolean =>
  installerOf(spec)?.taintsMasters(spec) === false
