// Finds the mistakes in a check that its types don't reveal.
import type { Checker } from '../../api/cel/checker'
import type { Expr } from '../../api/cel/syntax/ast'
import { fail } from '../../api/cel/values'
import { labFields } from './lab-value'
import { queries } from './queries'

/** Throws for a malformed literal argument, and for a field that `lab` doesn't have. */
export function validateNames(node: Expr, checker: Checker): void {
  if (node.is === 'call' && !node.target) {
    for (const [i, arg] of node.args.entries()) {
      if (arg.is === 'literal') queries.get(node.name)?.parsers?.[i]?.(String(arg.value))
    }
  }
  if (node.is !== 'select') return
  const { operand, field } = node
  if (checker.globals.get(operand) === 'lab' && !labFields.includes(field)) {
    fail(`lab has no field "${field}"; it has ${labFields.join(', ')}`)
  }
}

/** Throws if `source` is a call whose result, or whose result's items, lack the field. */
export function validateField(source: Expr, field: string): void {
  if (source.is !== 'call' || source.target) return
  const fields = (source.name === 'ran' ? 'code output' : queries.get(source.name)?.fields)?.split(
    ' ',
  )
  if (fields && !fields.includes(field)) {
    const names = `${fields.slice(0, -1).join(', ')} and ${fields.at(-1)}`
    fail(`${source.name}() has no field "${field}"; it has ${names}`)
  }
}
