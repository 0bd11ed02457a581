import { TemplateError } from '../../../std/go-template/syntax'
import { formatTemplateValue, fromUnstructured } from '../../../std/go-template/values'
import { goQuote, sortKeys } from '../../../std/go-text'
import type { Call } from '../call'
import { Failure } from '../failure'
import { goTemplatePrinter } from './go-template'
import { compactJson } from './json'
import type { Format } from './output'

/** Returns the formatter of `-o go-template`, with kubectl's messages for a template that fails. */
export function goTemplateFormat(template: string, { flags }: Call): Format {
  const allowsMissing = flags.is('allow-missing-template-keys')
  const print = parseTemplateOrFail(template, allowsMissing)
  return (object) => {
    const { text, error } = print(object)
    if (error === undefined) return { text }
    const sorted = sortKeys(object)
    const debugInfo = `Error executing template: ${error.message}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\traw data was:\n\t\t${compactJson(sorted)}\n\tobject given to template engine was:\n\t\t${formatTemplateValue(fromUnstructured(object))}\n\n`
    const failure = new Failure(`error executing template ${goQuote(template)}: ${error.message}`)
    return { text: `${text}${debugInfo}`, failure }
  }
}

function parseTemplateOrFail(template: string, allowsMissing: boolean) {
  try {
    return goTemplatePrinter(template, allowsMissing)
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    throw new Failure(`error parsing template ${template}, ${error.message}\n`)
  }
}
