import type { Ingress, IngressClass } from '../../generated/networking-v1'

export const defaultClassAnnotation = 'ingressclass.kubernetes.io/is-default-class'
const legacyClassAnnotation = 'kubernetes.io/ingress.class'

/**
 * The DefaultIngressClass admission plugin: an Ingress that names no class gets the default
 * IngressClass. If several classes are marked as default, the newest wins.
 */
export function withDefaultIngressClass(
  ingress: Ingress,
  defaults: () => readonly IngressClass[],
): Ingress {
  const { metadata, spec } = ingress
  if (spec?.ingressClassName !== undefined) return ingress
  if (metadata.annotations?.[legacyClassAnnotation] !== undefined) return ingress
  const [newest] = [...defaults()].sort(({ metadata: a }, { metadata: b }) => {
    const [createdA, createdB] = [a.creationTimestamp ?? '', b.creationTimestamp ?? '']
    if (createdA !== createdB) return createdA > createdB ? -1 : 1
    return a.name < b.name ? -1 : 1
  })
  if (!newest) return ingress
  return { ...ingress, spec: { ...spec, ingressClassName: newest.metadata.name } }
}
