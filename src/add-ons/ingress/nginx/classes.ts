import type { Ingress, IngressClass } from '../../../api/generated/networking-v1'
import type { Flags } from './controller-flags'

const annotation = 'kubernetes.io/ingress.class'

/**
 * Returns an Ingress's class, from `spec.ingressClassName` or else from the deprecated annotation.
 */
export const classNameOf = ({ spec, metadata }: Ingress): string | undefined =>
  spec?.ingressClassName ?? metadata.annotations?.[annotation]

/** The settings that determine which Ingresses belong to a controller. */
export interface ClassRule {
  /** The `spec.controller` value of this controller's IngressClasses. */
  readonly controller: string
  /**
   * The value of the deprecated `kubernetes.io/ingress.class` annotation that selects this
   * controller.
   */
  readonly annotationValue: string
  /** The `--watch-ingress-without-class` flag. */
  readonly takesUnclassed: boolean
  /** The `--ingress-class-by-name` flag. */
  readonly takesByName: boolean
}

export function classRuleOf(flags: Flags): ClassRule {
  return {
    controller: flags.text('controller-class', 'k8s.io/ingress-nginx'),
    annotationValue: flags.text('ingress-class', 'nginx'),
    takesUnclassed: flags.is('watch-ingress-without-class'),
    takesByName: flags.is('ingress-class-by-name'),
  }
}

function isOwnClass(rule: ClassRule, { metadata, spec }: IngressClass): boolean {
  const isNamed = rule.takesByName && metadata.name === rule.annotationValue
  return isNamed || spec?.controller === rule.controller
}

/**
 * Returns the class under which this controller serves an Ingress, or the reason why it doesn't.
 * ingress-nginx's `GetIngressClass`.
 */
export function classOf(
  rule: ClassRule,
  { spec, metadata }: Ingress,
  classNamed: (name: string) => IngressClass | undefined,
): { readonly name: string } | { readonly why: string } {
  const name = spec?.ingressClassName
  if (name !== undefined) {
    const found = classNamed(name)
    if (found && isOwnClass(rule, found)) return { name }
    return { why: `no object matching key "${name}" in local store` }
  }
  const old = metadata.annotations?.[annotation]
  if (old !== undefined) {
    if (old === '' || old === rule.annotationValue) return { name: old }
    return { why: 'ingress class annotation is not equal to the expected by Ingress Controller' }
  }
  if (rule.takesUnclassed) return { name: '_' }
  return { why: 'ingress does not contain a valid IngressClass' }
}
