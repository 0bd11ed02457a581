import type { ResourceSlice } from '../../../api/generated/resource-v1'
import { strategyOf } from '../../../api/kinds/strategy'
import { required } from '../../../api/machinery/field'

export const resourceSliceStrategy = strategyOf<ResourceSlice>({
  namespaced: false,
  hasGeneration: true,
  validate({ spec }, errors) {
    if (!spec.driver) errors.push(required('spec.driver'))
  },
})
