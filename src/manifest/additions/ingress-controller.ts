// Finds the class of a new Ingress, and the pods that serve an Ingress.
import type { Ingress } from '#engine/api/generated/networking-v1'
import { INGRESS_NAMESPACE } from '#engine/lab/spec/system-namespaces'
import type { AppIndex } from './app-index'
import type { PolicyPeer } from './policies'
import { workloadOf } from './workload'

const defaultAnnotation = 'ingressclass.kubernetes.io/is-default-class'
const productLabel = 'app.kubernetes.io/name'

/** Returns the default IngressClass, or else the first. Without any it is `nginx`, which the page offers to install. */
export function defaultIngressClass(appIndex: AppIndex): string {
  const classes = appIndex.all('IngressClass')
  const usual = classes.find(({ metadata }) => metadata.annotations?.[defaultAnnotation] === 'true')
  return (usual ?? classes[0])?.metadata.name ?? 'nginx'
}

/**
 * Finds the controller's pods by the `app.kubernetes.io/name` label that common Helm charts put on both the pods and
 * the IngressClass. Undefined if no pods match, such as for a cloud's own load balancer.
 */
export function ingressControllerOf(appIndex: AppIndex, { spec }: Ingress): PolicyPeer | undefined {
  const name = 'the ingress controller'
  const className = spec?.ingressClassName ?? defaultIngressClass(appIndex)
  const ingressClass = appIndex.find('IngressClass', className)
  if (!ingressClass && className === 'nginx') {
    const labels = { [productLabel]: 'ingress-nginx' }
    return { name, namespace: INGRESS_NAMESPACE, labels, selector: {} }
  }
  const product = ingressClass?.metadata.labels?.[productLabel]
  const controller = [...appIndex.all('Deployment'), ...appIndex.all('DaemonSet')]
    .map((object) => workloadOf(object))
    .find((workload) => product && workload?.labels[productLabel] === product)
  return controller && { ...controller, name, selector: {} }
}
