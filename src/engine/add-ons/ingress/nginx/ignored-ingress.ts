import type { Ingress, IngressClass } from '../../../api/generated/networking-v1'
import { keyOf } from '../../../api/object'
import { matchesHostname } from '../host-names'
import { type ClassConfig, classNameOf, classOf } from './classes'

/** An Ingress that matches a request, but that this controller ignores because of its class. */
export interface IgnoredIngress {
  readonly ingress: string
  /** The Ingress's class. Undefined if it has none. */
  readonly className?: string
}

/**
 * Finds an Ingress that matches a host and path but has another class or none. Request traces use
 * it to explain a 404, for which the class is the most common cause.
 */
export function findIgnoredIngress(
  all: Iterable<Ingress>,
  config: ClassConfig,
  getClass: (name: string) => IngressClass | undefined,
  { host, path }: { readonly host: string; readonly path: string },
): IgnoredIngress | undefined {
  for (const ingress of all) {
    const matches = (ingress.spec?.rules ?? []).some(
      (rule) =>
        (!rule.host || matchesHostname(rule.host, host)) &&
        (rule.http?.paths ?? []).some((at) => path.startsWith(at.path ?? '/')),
    )
    if (!matches || 'name' in classOf(config, ingress, getClass)) continue
    const className = classNameOf(ingress)
    return { ingress: keyOf(ingress), ...(className ? { className } : {}) }
  }
  return undefined
}
