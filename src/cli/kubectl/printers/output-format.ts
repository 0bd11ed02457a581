// Selects the formatter for `-o`: cli-runtime's `PrintFlags.ToPrinter`.

import { findByPath } from '../../../api/json-path/evaluate'
import { JsonPathError, parseJsonPath } from '../../../api/json-path/syntax'
import type { KubeObject } from '../../../api/object'
import { textOf } from '../../../std/bytes'
import { goQuote, sortKeys } from '../../../std/go-text'
import type { Call } from '../call'
import { Failure } from '../failure'
import { goSyntax } from './go-syntax'
import { goTemplateFormat } from './go-template-format'
import { compactJson, jsonText } from './json'
import { pathJson, pathText } from './json-path'
import { kyamlText } from './kyaml'
import { type Format, outputOf } from './output'
import { yamlText } from './yaml'

const plainFormats: { readonly [name: string]: Format } = {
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

const templateFormats: { readonly [name: string]: (template: string, call: Call) => Format } = {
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
export function formatOf(call: Call): Format | undefined {
  const output = outputOf(call)
  if (Object.hasOwn(plainFormats, output)) return plainFormats[output]
  const [, name = output, inlineArgument = ''] = /^([^=]*)=([\s\S]*)$/.exec(output) ?? []
  const isFile = Object.hasOwn(fileFormats, name)
  const template = templateFormats[isFile ? (fileFormats[name] as string) : name]
  if (!template || !(isFile || Object.hasOwn(templateFormats, name))) return undefined
  const argument = inlineArgument || call.flags.text('template')
  if (argument === '') throw new Failure('template format specified but no template given')
  return template(isFile ? readTemplateFile(call, argument) : argument, call)
}

function readTemplateFile({ env }: Call, path: string): string {
  const read = env.files.read(path)
  if (read.ok) return textOf(read.value)
  throw new Failure(`error reading --template ${path}, open ${path}: no such file or directory\n`)
}

function jsonPathFormat(print: typeof pathText) {
  return (template: string, { flags }: Call): Format => {
    const allowsMissing = flags.is('allow-missing-template-keys')
    try {
      parseJsonPath(template)
    } catch (error) {
      if (!(error instanceof JsonPathError)) throw error
      throw new Failure(`error parsing jsonpath ${template}, ${error.message}\n`)
    }
    return (object) => {
      const sorted = sortKeys(object)
      try {
        return { text: print(findByPath(template, sorted, { allowsMissing })) }
      } catch (error) {
        if (!(error instanceof JsonPathError)) throw error
        throw new Failure(
          `error executing jsonpath ${goQuote(template)}: Error executing template: ${error.message}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goSyntax(sorted)}\n\n\n`,
        )
      }
    }
  }
}
