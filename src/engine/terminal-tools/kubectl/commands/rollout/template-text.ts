import type { PodTemplateSpec } from '../../../../api/generated/core-v1'
import { Description } from '../../describers/description'
import { addPodTemplate } from '../../describers/pod'

/**
 * Formats a pod template as `kubectl describe` does, but with tabs instead of aligned columns.
 * Mirrors `printTemplate` in k8s.io/kubectl/pkg/polymorphichelpers.
 */
export function podTemplateText(template: PodTemplateSpec): string {
  const description = new Description()
  addPodTemplate(description, template)
  return description.unaligned.replace(/^ +\t/gm, '\t')
}
