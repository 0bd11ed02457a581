import { type AdmissionPlugin, forbid } from '../plugin'

/** Refuses every write (`plugin/pkg/admission/deny`). */
export const alwaysDeny: AdmissionPlugin = {
  name: 'AlwaysDeny',
  isOffByDefault: true,
  templateReuse: 'rerun',
  handles: () => true,
  mutate: (attributes) => forbid(attributes, 'admission control is denying all modifications'),
}
