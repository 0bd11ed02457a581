import type { RuntimeClass } from '../../generated/node-v1'
import { type FieldError, invalid, Path, required } from '../../machinery/field'
import { checkDNSLabel, checkLabels, FIELD_IMMUTABLE } from '../checks'
import { validateTolerations } from '../pod/validate-affinity'
import { validateContainerResources } from '../pod/validate-resources'
import { type KindStrategy, strategyOf } from '../strategy'

const HANDLER = Path.of('handler')
const SCHEDULING = Path.of('scheduling')

/** The RuntimeClass strategy (`pkg/registry/node/runtimeclass`), with `ValidateRuntimeClass`. */
export const runtimeClassStrategy: KindStrategy<RuntimeClass> = strategyOf<RuntimeClass>({
  namespaced: false,
  allowCreateOnUpdate: true,
  allowUnconditionalUpdate: false,
  validate: validateRuntimeClass,
  validateUpdate(next, old, errors) {
    validateRuntimeClass(next, errors)
    if (next.handler === old.handler) return
    errors.push(invalid(HANDLER, next.handler, FIELD_IMMUTABLE))
  },
})

function validateRuntimeClass(
  { handler, overhead, scheduling }: RuntimeClass,
  errors: FieldError[],
): void {
  if (!handler) errors.push(required(HANDLER))
  else checkDNSLabel(handler, HANDLER, errors)
  if (overhead) {
    const limits = { limits: overhead.podFixed }
    validateContainerResources(limits, new Set(), Path.of('overhead'), errors)
  }
  checkLabels(scheduling?.nodeSelector, SCHEDULING.child('nodeSelector'), errors)
  validateTolerations(scheduling?.tolerations ?? [], SCHEDULING.child('tolerations'), errors)
}
