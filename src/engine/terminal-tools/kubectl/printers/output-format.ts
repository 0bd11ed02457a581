// Selects the formatter for `-o`: cli-runtime's `PrintFlags.ToPrinter`.

import { findByPath } from '../../../api/json-path/evaluate'
import { JsonPathError, parseJsonPath } from '../../../api/json-path/syntax'
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import { TemplateError } from '../../../std/go-template/syntax'
import { formatTemplateValue, fromUnstructured } from '../../../std/go-template/values'
import { goQuote, sortKeys } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { goSyntax } from './go-syntax'
import { goTemplatePrinter } from './go-template'
import { compactJson, jsonText } from './json'
import { pathJson, pathText } from './json-path'
import { kyamlText } from './kyaml'
import { yamlText } from './yaml'

/**
 * The output for one object. A Go template can fail partway, in which case there is both partial
 * output and a failure.
 */
interface Formatted {
  readonly text: string
  readonly failure?: CliFailure
}

/**
 * Formats one object. `isFirst` matters only for YAML, which puts `---` before every later
 * document.
 */
export type ObjectFormatter = (object: unknown, isFirst: boolean) => Formatted

const plainFormats: { readonly [name: string]: ObjectFormatter } = {
  json: (object) => ({
    text: `${isWatchEvent(object as object) ? compactJson(object) : jsonText(object)}\n`,
  }),
  yaml: (object, isFirst) => ({ text: `${isFirst ? '' : '---\n'}${yamlText(object)}` }),
  kyaml: (object) => ({ text: kyamlText(object) }),
}

/**
 * Whether an object is a watch event from `--output-watch-events`. JSON prints such an event on one
 * line.
 */
export const isWatchEvent = (object: object): object is { readonly object: KubeObject } =>
  Object.keys(object).join() === 'type,object'

const templateFormats: {
  readonly [name: string]: (template: string, call: Call) => ObjectFormatter
} = {
  'go-template': goTemplateFormat,
  template: goTemplateFormat,
  jsonpath: jsonPathFormat(pathText),
  'jsonpath-as-json': jsonPathFormat(pathJson),
}

/**
 * Maps each format that reads its template from a file to the format that takes the template
 * inline.
 */
const fileFormats: { readonly [name: string]: string } = {
  'go-template-file': 'go-template',
  templatefile: 'template',
  'jsonpath-file': 'jsonpath',
}

export const formatNames: readonly string[] = [
  ...Object.keys(plainFormats),
  ...Object.keys(templateFormats),
  ...Object.keys(fileFormats),
]

/**
 * Returns the formatter that `-o` selects. Undefined for an unknown format, and for formats that
 * the command handles itself, such as `name` and `wide`.
 */
export function formatOf(call: Call): ObjectFormatter | undefined {
  const output = outputOf(call)
  if (Object.hasOwn(plainFormats, output)) return plainFormats[output]
  const [, name = output, inlineArgument = ''] = /^([^=]*)=([\s\S]*)$/.exec(output) ?? []
  const isFile = Object.hasOwn(fileFormats, name)
  const template = templateFormats[isFile ? (fileFormats[name] as string) : name]
  if (!template || !(isFile || Object.hasOwn(templateFormats, name))) return undefined
  const argument = inlineArgument || call.flags.text('template')
  if (argument === '') throw new CliFailure('template format specified but no template given')
  return template(isFile ? readTemplateFile(call, argument) : argument, call)
}

/** Returns the value of `-o`, or `go-template` if only `--template` is set. */
export function outputOf({ flags }: Call): string {
  return flags.text('output') || (flags.text('template') ? 'go-template' : '')
}

function readTemplateFile({ env }: Call, path: string): string {
  const read = env.files.read(path)
  if (read.ok) return textOf(read.value)
  throw new CliFailure(
    `error reading --template ${path}, open ${path}: no such file or directory\n`,
  )
}

function jsonPathFormat(print: typeof pathText) {
  return (template: string, { flags }: Call): ObjectFormatter => {
    const allowsMissing = flags.is('allow-missing-template-keys')
    try {
      parseJsonPath(template)
    } catch (error) {
      if (!(error instanceof JsonPathError)) throw error
      throw new CliFailure(`error parsing jsonpath ${template}, ${error.message}\n`)
    }
    return (object) => {
      const sorted = sortKeys(object)
      try {
        return { text: print(findByPath(template, sorted, { allowsMissing })) }
      } catch (error) {
        if (!(error instanceof JsonPathError)) throw error
        throw new CliFailure(
          `error executing jsonpath ${goQuote(template)}: Error executing template: ${error.message}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goSyntax(sorted)}\n\n\n`,
        )
      }
    }
  }
}

function goTemplateFormat(template: string, { flags }: Call): ObjectFormatter {
  const allowsMissing = flags.is('allow-missing-template-keys')
  const print = parseTemplateOrFail(template, allowsMissing)
  return (object) => {
    const { text, error } = print(object)
    if (error === undefined) return { text }
    const sorted = sortKeys(object)
    const debugInfo = `Error executing template: ${error.message}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\traw data was:\n\t\t${compactJson(sorted)}\n\tobject given to template engine was:\n\t\t${formatTemplateValue(fromUnstructured(object))}\n\n`
    const failure = new CliFailure(
      `error executing template ${goQuote(template)}: ${error.message}`,
    )
    return { text: `${text}${debugInfo}`, failure }
  }
}

function parseTemplateOrFail(template: string, allowsMissing: boolean) {
  try {
    return goTemplatePrinter(template, allowsMissing)
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    throw new CliFailure(`error parsing template ${template}, ${error.message}\n`)
  }
}

/** Prints one object, then throws the failure of its template, if there was one. */
export function* printFormatted(
  call: Call,
  format: ObjectFormatter,
  object: unknown,
  isFirst: boolean,
): Task<void> {
  const { text, failure } = format(object, isFirst)
  yield* call.print(text)
  if (failure) throw failure
}
