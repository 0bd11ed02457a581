import type { Service } from '../generated/core-v1'
import type { ObjectMeta } from '../generated/meta-v1'

/** Returns a Service's selector as terms such as `app=web`. */
export const selectorTerms = ({ spec }: Service): readonly string[] =>
  Object.entries(spec?.selector ?? {}).map((label) => label.join('='))

/** False if the selector is absent or empty, or ignored because the type is ExternalName. */
export const usesSelector = ({ spec }: Service): boolean =>
  spec?.type !== 'ExternalName' && Object.keys(spec?.selector ?? {}).length > 0

/** Whether a Service selects a pod with this metadata, as the EndpointSlice controller decides. */
export function serviceSelects(
  { metadata, spec }: Pick<Service, 'metadata' | 'spec'>,
  { namespace = 'default', labels }: Pick<ObjectMeta, 'namespace' | 'labels'>,
): boolean {
  const selector = spec?.selector
  let hasKeys = false
  for (const key in selector) {
    if (labels?.[key] !== selector[key]) return false
    hasKeys = true
  }
  return hasKeys && spec.type !== 'ExternalName' && (metadata.namespace ?? 'default') === namespace
}
