// Which controller serves an Ingress.

import type { Ingress, IngressClass } from '../../../api/generated/networking-v1'
import type { DiagnosisContext } from '../context'

export const classAnnotation = 'kubernetes.io/ingress.class'

/** Undefined if the Ingress leaves its class to the cluster's default. */
export const classNameOf = ({ metadata, spec }: Ingress): string | undefined =>
  spec?.ingressClassName ?? metadata.annotations?.[classAnnotation]

/** Whether only ingress-nginx can serve an Ingress. Any controller may serve one without a class. */
export function isForNginx({ objects }: DiagnosisContext, ingress: Ingress): boolean {
  const name = classNameOf(ingress)
  const classes = objects
    .list<IngressClass>('IngressClass')
    .filter(({ metadata }) => name === undefined || metadata.name === name)
  if (classes.length === 0) return name === 'nginx'
  return classes.every(({ spec }) => spec?.controller === 'k8s.io/ingress-nginx')
}
