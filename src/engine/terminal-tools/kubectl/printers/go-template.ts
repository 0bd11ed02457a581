// `-o go-template`: cli-runtime's `GoTemplatePrinter`.
import { decodeBase64, invalidBase64Offset } from '../../../std/base64'
import { losslessTextOf } from '../../../std/bytes'
import { executeTemplate } from '../../../std/go-template/execute'
import { builtinFunctions } from '../../../std/go-template/functions'
import { withLimits } from '../../../std/go-template/limits'
import { parseTemplate } from '../../../std/go-template/parse'
import { type Functions, func } from '../../../std/go-template/signature'
import { fail, type Template } from '../../../std/go-template/syntax'
import { fromUnstructured, type GoValue, integerOf } from '../../../std/go-template/values'
import { fieldOf } from '../../../std/plain-object'

const functions: Functions = {
  ...builtinFunctions,
  exists: func('any ...any', (value, keys) => keys.reduce(childOf, value) !== undefined),
  base64decode: func('string', (text) => {
    const offset = invalidBase64Offset(text)
    if (offset >= 0) fail(`base64 decode failed: illegal base64 data at input byte ${offset}`)
    return losslessTextOf(decodeBase64(text))
  }),
}

function childOf(parent: GoValue, key: GoValue): GoValue {
  if (typeof key === 'string') return fieldOf(parent, key)
  return Array.isArray(parent) ? parent[Number(integerOf(key))] : undefined
}

/** Returns a function that prints an object. Throws a `TemplateError` on a syntax error. */
export function goTemplatePrinter(
  text: string,
  allowsMissing: boolean,
): (object: unknown) => ReturnType<typeof executeTemplate> {
  const templates = withLimits(() => parseTemplate({ name: 'output', text }, functions))
  const main = templates.get('output') as Template
  const missingKey = allowsMissing ? 'invalid' : 'error'
  return (object) => {
    const data = fromUnstructured(object)
    return withLimits(() => executeTemplate(main, data, { functions, templates, missingKey }))
  }
}
