// Whether an Ingress or a route of the Gateway API leads to Services that work.

import type { HTTPRoute } from '../../../api/generated/gateway-v1'
import type { Ingress } from '../../../api/generated/networking-v1'
import type { KubeObject } from '../../../api/object'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { INGRESS_NAMESPACE } from '../../../lab/spec/system-namespaces'
import { nginxPortFor } from '../../references/parts'
import type { NameReference } from '../../references/reference'
import { referencesOf } from '../../references/references'
import { brokenReference, isRequired, missingObject, targetOf } from '../broken-references'
import type { DiagnosisContext } from '../context'
import { fieldSource, ok, remark, stuck, worst } from '../verdict'
import { classAnnotation, classNameOf, isForNginx } from './ingress-class'
import { httpRouteRemark, ingressRemark } from './route-remarks'

export function routeVerdict(context: DiagnosisContext, route: KubeObject): Verdict {
  const isIngress = route.kind === 'Ingress'
  // cert-manager creates the Secret, and until then the controller serves its own certificate.
  const getsCertificate = Object.keys(route.metadata.annotations ?? {}).some((key) =>
    key.startsWith('cert-manager.io/'),
  )
  const references = [...referencesOf(route)]
    .filter(isRequired)
    .filter(({ type }) =>
      type === 'Secret' ? !getsCertificate : type === 'Service' || type === 'Gateway',
    )
  const broken = references.flatMap((one) => referenceVerdict(context, route, one) ?? [])
  const services = references.flatMap(
    (one) => (one.type === 'Service' && targetOf(context, route, one)) || [],
  )
  const noController = controllerRemark(context, route)
  const own = isIngress
    ? classVerdict(context, route as Ingress)
    : parentVerdict(route as HTTPRoute)
  const verdict = worst([
    ...broken,
    !noController && own,
    ...services.map((service) => context.inheritFrom(service)),
  ])
  return (
    verdict ??
    (isIngress ? ingressRemark(context, route as Ingress) : httpRouteRemark(route as HTTPRoute)) ??
    broken[0] ??
    noController ??
    ok
  )
}

/** Undefined if the reference is right. A port that only ingress-nginx finds gets a remark. */
function referenceVerdict(
  context: DiagnosisContext,
  route: KubeObject,
  reference: NameReference & { name: string },
): Verdict | undefined {
  const broken = brokenReference(context, route, reference)
  if (!broken) return undefined
  const source = fieldSource(route, broken.path)
  const [part] = reference.parts ?? []
  const found = part && nginxPortFor(targetOf(context, route, reference), part)
  if (!found || !isForNginx(context, route as Ingress)) return stuck(broken.cause, source)
  const ports = { service: reference.name, targetPort: `${part.value}`, port: found.port }
  return remark({ type: 'targetPortAsBackend', ...ports }, source)
}

/** Undefined if the cluster may have a controller for this kind of route. */
export function controllerRemark(
  context: DiagnosisContext,
  route: KubeObject,
): Verdict | undefined {
  const isIngress = route.kind === 'Ingress'
  const classKind = isIngress ? 'IngressClass' : 'GatewayClass'
  if (!context.isListed(classKind) || context.objects.list(classKind).length > 0) return undefined
  const what = isIngress ? 'ingress controller' : 'Gateway controller'
  const hasAddOn = isIngress && context.machinery?.installer === 'minikube'
  const command = hasAddOn ? 'minikube addons enable ingress' : undefined
  return remark({ type: 'notInstalled', what, command })
}

const defaultAnnotation = 'ingressclass.kubernetes.io/is-default-class'

function classVerdict(context: DiagnosisContext, ingress: Ingress): Verdict | undefined {
  const { objects, machinery } = context
  if (!context.isListed('IngressClass')) return undefined
  const annotation = ['metadata', 'annotations', classAnnotation]
  const name = classNameOf(ingress)
  const source = fieldSource(ingress, ['spec', 'ingressClassName'], annotation)
  const hasAddress = !!ingress.status?.loadBalancer?.ingress?.length
  const controller = objects.get('Deployment', `${INGRESS_NAMESPACE}/ingress-nginx-controller`)
  // ingress-nginx doesn't clear the address of an Ingress that has lost its class, so an address proves nothing.
  const mayBeServed = hasAddress && !(controller && isForNginx(context, ingress))
  const servesAll = JSON.stringify(controller ?? '').includes('without-class')
  if (name === undefined && !mayBeServed && !servesAll) {
    const hasDefault = objects
      .list('IngressClass')
      .some(({ metadata }) => metadata.annotations?.[defaultAnnotation] === 'true')
    // Another controller of a real cluster may serve such an Ingress.
    return machinery ? stuck({ type: 'noIngressClass', hasDefault }, source) : undefined
  }
  if (name && !objects.get('IngressClass', name) && (machinery || !hasAddress)) {
    return stuck(missingObject(context, 'IngressClass', name), source)
  }
  const entrance = objects.get('Service', `${INGRESS_NAMESPACE}/ingress-nginx-controller`)
  return entrance && context.inheritFrom(entrance)
}

function parentVerdict(route: HTTPRoute): Verdict | undefined {
  for (const { conditions = [] } of route.status?.parents ?? []) {
    const failed = conditions.find(
      ({ status, reason, observedGeneration }) =>
        status === 'False' &&
        reason !== 'BackendNotFound' &&
        observedGeneration === route.metadata.generation,
    )
    if (!failed) continue
    const field =
      failed.reason === 'NoMatchingListenerHostname'
        ? 'hostnames'
        : failed.type === 'Accepted'
          ? 'parentRefs'
          : 'rules'
    const message = failed.message || failed.reason
    return stuck({ type: 'routeRejected', message }, fieldSource(route, ['spec', field]), message)
  }
  return undefined
}
