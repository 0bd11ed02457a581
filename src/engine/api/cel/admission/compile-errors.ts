// Compiles the expressions of a policy or webhook when it is written: the CEL parts of
// `pkg/apis/admissionregistration/validation`.

import type {
  MutatingAdmissionPolicySpec,
  ValidatingAdmissionPolicySpec,
} from '../../generated/admissionregistration-v1'
import { type FieldError, invalid, type Path } from '../../machinery/field'
import type { deviceSelectorErrors } from '../device-selector'
import { type CompiledExpression, compilerOf, type UsageName } from './environment'

/** The part of the lazily loaded CEL code that validation needs. */
export interface CelCompiler {
  readonly compileErrors: typeof compileErrors
  readonly deviceSelectorErrors: typeof deviceSelectorErrors
}

/** Returns the compile errors of a policy's spec or of a webhook, whose own path is `path`. */
export function compileErrors(
  owner: ValidatingAdmissionPolicySpec & MutatingAdmissionPolicySpec,
  path: Path,
): readonly FieldError[] {
  const compiler = compilerOf(owner)
  const errors: FieldError[] = []
  const report = (at: Path, { source, program }: CompiledExpression): void => {
    if (typeof program !== 'string' || !source?.trim()) return
    const isInternal = program.startsWith('program instantiation')
    errors.push(
      isInternal
        ? { type: 'InternalError', field: at.toString(), detail: program }
        : invalid(at, source, program),
    )
  }
  const check = (at: Path, source: string | undefined, usage: UsageName): void => {
    if (source) report(at, compiler.compile(source, usage))
  }
  const item = (list: string, i: number, ...names: string[]): Path =>
    path
      .child(list)
      .index(i)
      .child(...names)
  for (const [i, { expression }] of (owner.matchConditions ?? []).entries()) {
    check(item('matchConditions', i, 'expression'), expression, 'matchCondition')
  }
  for (const [i, { name }] of (owner.variables ?? []).entries()) {
    report(item('variables', i, 'expression'), compiler.variables.get(name)!)
  }
  for (const [i, { expression, messageExpression }] of (owner.validations ?? []).entries()) {
    check(item('validations', i, 'expression'), expression, 'validation')
    check(item('validations', i, 'messageExpression'), messageExpression, 'message')
  }
  for (const [i, { valueExpression }] of (owner.auditAnnotations ?? []).entries()) {
    check(item('auditAnnotations', i, 'valueExpression'), valueExpression, 'auditAnnotation')
  }
  for (const [i, mutation] of (owner.mutations ?? []).entries()) {
    const type = mutation.patchType === 'JSONPatch' ? 'jsonPatch' : 'applyConfiguration'
    check(item('mutations', i, type, 'expression'), mutation[type]?.expression, type)
  }
  return errors
}
