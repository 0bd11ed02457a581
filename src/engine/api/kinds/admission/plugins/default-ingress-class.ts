import type { Ingress, IngressClass } from '../../../generated/networking-v1'
import { INGRESSCLASSES, INGRESSES } from '../../../resources'
import { isCreateOf } from '../attributes'
import { type AdmissionPlugin, mutated } from '../plugin'

const defaultClassAnnotation = 'ingressclass.kubernetes.io/is-default-class'
const legacyClassAnnotation = 'kubernetes.io/ingress.class'

/**
 * Gives an Ingress that names no class the default IngressClass. If several classes are marked as
 * default, the newest wins (`plugin/pkg/admission/network/defaultingressclass`).
 */
export const defaultIngressClass: AdmissionPlugin = {
  name: 'DefaultIngressClass',
  templateReuse: 'always',
  handles: (target) => isCreateOf(target, INGRESSES),
  mutate: ({ object }, context) =>
    mutated(withDefaultClass(object as Ingress, context.list(INGRESSCLASSES))),
}

function withDefaultClass(ingress: Ingress, classes: readonly IngressClass[]): Ingress {
  const { metadata, spec } = ingress
  if (spec?.ingressClassName !== undefined) return ingress
  if (metadata.annotations?.[legacyClassAnnotation] !== undefined) return ingress
  const defaults = classes.filter(
    ({ metadata }) => metadata.annotations?.[defaultClassAnnotation] === 'true',
  )
  const [newest] = defaults.sort(({ metadata: a }, { metadata: b }) => {
    const [createdA, createdB] = [a.creationTimestamp ?? '', b.creationTimestamp ?? '']
    if (createdA !== createdB) return createdA > createdB ? -1 : 1
    return a.name < b.name ? -1 : 1
  })
  if (!newest) return ingress
  return { ...ingress, spec: { ...spec, ingressClassName: newest.metadata.name } }
}
