import type { Pod } from '../generated/core-v1'
import { isPodTerminal } from '../workloads/pod-phase'

/**
 * Returns the name of the node-local provisioner that a pod runs, which no API object registers.
 * Undefined for any other pod.
 */
export function provisionerOf(pod: Pod): string | undefined {
  const container = pod.spec?.containers?.[0]
  if (!container?.image?.includes('-provisioner') || isPodTerminal(pod)) return undefined
  const { image, command = [], args = [] } = container
  if (image.includes('k8s-minikube/storage-provisioner')) return 'k8s.io/minikube-hostpath'
  if (!/(rancher|kindest)\/local-path-provisioner/.test(image)) return undefined
  const named = /--provisioner-name[ =](\S+)/.exec([...command, ...args].join(' '))
  return named?.[1] ?? 'rancher.io/local-path'
}
