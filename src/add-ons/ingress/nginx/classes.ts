import type { Ingress, IngressClass } from '../../../api/generated/networking-v1'
import type { Flags } from './controller-flags'

const annotation = 'kubernetes.io/ingress.class'

/** As an Ingress says it, in the old way or in the new one. */
export const classNameOf = ({ spec, metadata }: Ingress): string | undefined =>
  spec?.ingressClassName ?? metadata.annotations?.[annotation]

/** By what a controller knows its own Ingresses. */
export interface ClassRule {
  /** `spec.controller` of its classes. */
  readonly controller: string
  /** What the old annotation says for it. */
  readonly annotationValue: string
  readonly takesUnclassed: boolean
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

/** Under which class an Ingress is served here, or why it is not. */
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
