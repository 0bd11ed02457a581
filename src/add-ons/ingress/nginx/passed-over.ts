import type { Ingress, IngressClass } from '../../../api/generated/networking-v1'
import { keyOf } from '../../../api/object'
import { isNameFor } from '../host-names'
import { type ClassRule, classNameOf, classOf } from './classes'

/** An Ingress that a controller doesn't serve, though it wants a request that came to it. */
export interface PassedOver {
  readonly ingress: string
  /** Missing: it has none. */
  readonly className?: string
}

/** For whoever wonders why a host or a path leads nowhere: most often it is the class. */
export function passedOver(
  all: Iterable<Ingress>,
  rule: ClassRule,
  classNamed: (name: string) => IngressClass | undefined,
  { host, path }: { readonly host: string; readonly path: string },
): PassedOver | undefined {
  for (const ingress of all) {
    const wants = (ingress.spec?.rules ?? []).some(
      (one) =>
        (!one.host || isNameFor(one.host, host)) &&
        (one.http?.paths ?? []).some((at) => path.startsWith(at.path ?? '/')),
    )
    if (!wants || 'name' in classOf(rule, ingress, classNamed)) continue
    const className = classNameOf(ingress)
    return { ingress: keyOf(ingress), ...(className ? { className } : {}) }
  }
  return undefined
}
