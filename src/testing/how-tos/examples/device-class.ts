import type { DeviceClass } from '../../../api/generated/resource-v1'
import { strategyOf } from '../../../api/kinds/strategy'
import { required } from '../../../api/machinery/field'

export const deviceClassStrategy = strategyOf<DeviceClass>({
  namespaced: false,
  hasGeneration: true,
  validate({ spec }, errors) {
    spec.selectors?.forEach(({ cel }, index) => {
      if (!cel) errors.push(required(`spec.selectors[${index}].cel`))
    })
  },
})
