// Compiles the `x-kubernetes-validations` of one schema node: apiextensions' `cel.Compile`.

import type { ValidationRule } from '../../generated/apiextensions-v1'
import { type CelProgram, compile } from '../program'
import { type CelSchema, type SchemaType, schemaType, withObjectMeta } from '../schema-types'
import { optionalOf } from '../types'
import { rulesOf } from './has-rules'

export interface CompiledRule {
  readonly rule: ValidationRule
  /** The program, or the error that the API server reports. */
  readonly program: CelProgram | string
  /** Undefined if the rule has no `messageExpression`, or doesn't compile itself. */
  readonly message: CelProgram | string | undefined
}

export interface CompiledNode {
  /** The node's schema, with the metadata fields if it is a resource's root. */
  readonly schema: CelSchema
  /** The type of `self`. Undefined if CEL can't read the node's values. */
  readonly type: SchemaType | undefined
  readonly rules: readonly CompiledRule[]
}

/**
 * Compiled rules by the identity of their schema node, for as long as the schema is in use. Without
 * it, every write of a custom object would compile all its rules again.
 */
const nodeCache = new WeakMap<CelSchema, CompiledNode>()

export function compileRules(node: CelSchema, isRoot: boolean): CompiledNode {
  const cached = nodeCache.get(node)
  if (cached) return cached
  const schema = isRoot ? withObjectMeta(node) : node
  const type = schemaType(schema, 'selfType')
  const rules = type ? rulesOf(node).map((rule) => compileRule(rule, type)) : []
  const compiled = { schema, type, rules }
  nodeCache.set(node, compiled)
  return compiled
}

function compileRule(rule: ValidationRule, self: SchemaType): CompiledRule {
  const oldSelf = rule.optionalOldSelf ? optionalOf(self) : self
  const compileSource = (source: string): CelProgram | string =>
    compile(source, (name) => (name === 'self' ? self : name === 'oldSelf' ? oldSelf : undefined))
  const failed = (program: string): CompiledRule => ({ rule, program, message: undefined })
  const program = compileSource(rule.rule)
  if (typeof program === 'string') return failed(program)
  if (program.type.name !== 'bool') return failed('cel expression must evaluate to a bool')
  if (!rule.messageExpression) return { rule, program, message: undefined }
  let message = compileSource(rule.messageExpression)
  if (typeof message === 'string') message = `messageExpression ${message.replace(/^program /, '')}`
  else if (message.type.name !== 'string') message = 'messageExpression must evaluate to a string'
  return { rule, program, message }
}
