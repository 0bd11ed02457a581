import type { ResourceSlice } from '#engine/api/generated/resource-v1'
import { strategyOf } from '#engine/api/kinds/strategy'
import { required } from '#engine/api/machinery/field'

export const resourceSliceStrategy = strategyOf<ResourceSlice>({
  namespaced: false,
  hasGeneration: true,
  validate({ spec }, errors) {
    if (!spec.driver) errors.push(required('spec.driver'))
  },
})
