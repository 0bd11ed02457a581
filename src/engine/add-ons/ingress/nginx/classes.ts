import type { Ingress, IngressClass } from '../../../api/generated/networking-v1'
import type { Flags } from '../../../std/pflag/flags'

const annotation = 'kubernetes.io/ingress.class'

/**
 * Returns an Ingress's class, from `spec.ingressClassName` or else from the deprecated annotation.
 */
export const classNameOf = ({ spec, metadata }: Ingress): string | undefined =>
  spec?.ingressClassName ?? metadata.annotations?.[annotation]

/** The settings that determine which Ingresses belong to a controller. */
export interface ClassConfig {
  /** The `spec.controller` value of this controller's IngressClasses. */
  readonly controller: string
  /**
   * The value of the deprecated `kubernetes.io/ingress.class` annotation that selects this
   * controller.
   */
  readonly annotationValue: string
  /**
   * Whether the controller also serves Ingresses that have no class
   * (`--watch-ingress-without-class`).
   */
  readonly watchesWithoutClass: boolean
  /**
   * Whether an IngressClass also belongs to the controller if its name equals `--ingress-class`
   * (`--ingress-class-by-name`).
   */
  readonly matchesByName: boolean
}

export function classConfigOf(flags: Flags): ClassConfig {
  return {
    controller: flags.text('controller-class'),
    annotationValue: flags.text('ingress-class'),
    watchesWithoutClass: flags.is('watch-ingress-without-class'),
    matchesByName: flags.is('ingress-class-by-name'),
  }
}

function isOwnClass(config: ClassConfig, { metadata, spec }: IngressClass): boolean {
  const isNamed = config.matchesByName && metadata.name === config.annotationValue
  return isNamed || spec?.controller === config.controller
}

/**
 * Returns the class under which this controller serves an Ingress, or the reason why it doesn't.
 * ingress-nginx's `GetIngressClass`.
 */
export function classOf(
  config: ClassConfig,
  { spec, metadata }: Ingress,
  getClass: (name: string) => IngressClass | undefined,
): { readonly name: string } | { readonly why: string } {
  const name = spec?.ingressClassName
  if (name !== undefined) {
    const found = getClass(name)
    if (found && isOwnClass(config, found)) return { name }
    return { why: `no object matching key "${name}" in local store` }
  }
  const annotated = metadata.annotations?.[annotation]
  if (annotated !== undefined) {
    if (annotated === '' || annotated === config.annotationValue) return { name: annotated }
    return { why: 'ingress class annotation is not equal to the expected by Ingress Controller' }
  }
  if (config.watchesWithoutClass) return { name: '_' }
  return { why: 'ingress does not contain a valid IngressClass' }
}
