import type { PodTemplateSpec } from '../../../../api/generated/core-v1'
import { Description } from '../../describers/description'
import { addPodTemplate } from '../../describers/pod'

/** As `describe` has it, with the tabs that `rollout` leaves as they are. */
export function podTemplateText(template: PodTemplateSpec): string {
  const description = new Description()
  addPodTemplate(description, template)
  return description.untabbed.replace(/^ +\t/gm, '\t')
}
