// Renders a chart's templates: Helm's `engine.Engine`.

import { type Gap, refusedGap } from '../../../std/gap'
import { ExecError, executeTemplate, isLimitError } from '../../../std/go-template/execute'
import { builtinFunctions } from '../../../std/go-template/functions'
import {
  checkLength,
  spend,
  spendOnCharacters,
  TemplateLimitError,
  withLimits,
} from '../../../std/go-template/limits'
import { parseTemplate } from '../../../std/go-template/parse'
import { type Functions, func } from '../../../std/go-template/signature'
import { fail, isBlank, type Template, TemplateError } from '../../../std/go-template/syntax'
import { fromUnstructured, type GoValue, isDict } from '../../../std/go-template/values'
import { compareText, goQuote } from '../../../std/go-text'
import { baseName } from '../../../userland/shell/programs/files/paths'
import { formatFunctions } from './formats'
import type { TemplateHost } from './host'
import { sprigFunctions } from './sprig/index'
import { type Values, valuesObject } from './values'

/** A template file: Helm's `renderable`. */
export interface ChartTemplate {
  /** The path, starting with the root chart's name: `shop/charts/web/templates/service.yaml`. */
  readonly name: string
  readonly text: string
  /** The built-in objects, which a chart's templates share. Rendering changes them. */
  readonly scope: Values
  readonly basePath: string
}

/** Helm allows 1000 nested calls of `include`, which would overflow JavaScript's stack. */
const includeDepthMax = 100
/** The name of Helm's root template, and of the text that `tpl` executes. */
const rootName = 'gotpl'

/**
 * Returns the output of each template that isn't a partial, by name. Throws a `TemplateError` with
 * Helm's message.
 */
export function renderTemplates(
  files: readonly ChartTemplate[],
  host: TemplateHost,
): Map<string, string> {
  // The last definition of a name wins, so a parent chart overrides its subcharts.
  const depthOf = ({ name }: ChartTemplate) => name.split('/').length
  const sorted = files.toSorted((a, b) => depthOf(b) - depthOf(a) || compareText(b.name, a.name))
  try {
    return withLimits(() => new Engine(host).render(sorted))
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    const message = formatError(error)
    let cause: unknown = error
    while (cause instanceof Error) cause = cause.cause
    if (cause) host.recordGap?.(cause as Gap)
    else if (isLimitError(error)) host.recordGap?.(refusedGap('operand', 'templates/', message))
    throw new TemplateError(message)
  }
}

class Engine {
  readonly #host: TemplateHost
  readonly #functions: Functions
  #templates = new Map<string, Template>()
  /** The parsed arguments of `tpl`, by text. The limit on steps bounds it. */
  readonly #parseCache = new Map<string, ReadonlyMap<string, Template>>()
  #includeDepth = 0

  constructor(host: TemplateHost) {
    this.#host = host
    this.#functions = {
      ...builtinFunctions,
      ...sprigFunctions(host),
      ...formatFunctions,
      include: func('string any', (name, data) => this.#include(name, data)),
      tpl: func('string any', (text, data) => this.#tpl(text, data)),
      required: func('string any', (message, value) => {
        if (value === null) return this.#fail(message, 'level=WARN msg="missing required value"')
        return value === ''
          ? this.#fail(message, 'level=WARN msg="missing required values"')
          : value
      }),
      fail: func('string', (message) => this.#fail(message, 'level=INFO msg="funcMap fail"')),
      lookup: func('string string string string', (...args) =>
        fromUnstructured(host.lookup?.(...args) ?? {}),
      ),
      // Helm resolves names only with `--enable-dns`.
      getHostByName: func('string', () => ''),
    }
  }

  render(files: readonly ChartTemplate[]): Map<string, string> {
    for (const file of files) this.#define(parseTemplate(file, this.#functions))
    const rendered = new Map<string, string>()
    let length = 0
    for (const { name, scope, basePath } of files) {
      if (baseName(name).startsWith('_')) continue
      if (isDict(scope.Values)) valuesObject(scope.Values)
      scope.Template = valuesObject({ Name: name, BasePath: basePath })
      const text = this.#include(name, valuesObject(scope)).replaceAll('<no value>', '')
      length += text.length
      checkLength(length)
      rendered.set(name, text)
    }
    return rendered
  }

  #define(templates: ReadonlyMap<string, Template>): void {
    for (const [name, template] of templates) {
      if (!this.#templates.has(name) || !isBlank(template)) this.#templates.set(name, template)
    }
  }

  #execute(template: Template, data: GoValue): string {
    if (++this.#includeDepth > includeDepthMax) {
      const reason = `unable to execute template (Kubarium allows ${includeDepthMax} nested calls)`
      throw new TemplateLimitError(
        `rendering template has a nested reference name: ${template.name}: ${reason}`,
      )
    }
    const { text, error } = executeTemplate(template, data, {
      functions: this.#functions,
      templates: this.#templates,
      missingKey: 'zero',
    })
    if (error) throw error
    this.#includeDepth--
    return text
  }

  #include(name: string, data: GoValue): string {
    const template = this.#templates.get(name)
    if (template) return this.#execute(template, data)
    return fail(`template: no template ${goQuote(name)} associated with template "${rootName}"`)
  }

  #tpl(text: string, data: GoValue): string {
    const outer = this.#templates
    let parsed = this.#parseCache.get(text)
    try {
      parsed ??= parseTemplate({ name: rootName, text }, this.#functions)
      this.#parseCache.set(text, parsed)
      if (parsed.size > 1) {
        // The text's own definitions are visible only while it executes.
        spend(outer.size + parsed.size)
        this.#templates = new Map(outer)
        this.#define(parsed)
      }
      return this.#execute(parsed.get(rootName) as Template, data).replaceAll('<no value>', '')
    } catch (cause) {
      if (!(cause instanceof TemplateError)) throw cause
      // Report a limit at the call of `tpl`, which has a file and a line.
      if (isLimitError(cause)) throw cause instanceof ExecError ? cause.reason : cause
      spendOnCharacters(text.length)
      const action = parsed ? 'error during tpl function execution for' : 'cannot parse template'
      throw new TemplateError(`${action} ${goQuote(text)}: ${cause.message}`, { cause })
    } finally {
      this.#templates = outer
    }
  }

  #fail(message: string, logEntry: string): string {
    if (!this.#host.isLint) throw new ChartFailure(message)
    spendOnCharacters(logEntry.length + message.length)
    this.#host.log?.(
      `${logEntry} message=${/^[^\s"=]+$/.test(message) ? message : goQuote(message)}`,
    )
    return ''
  }
}

/** The error of `fail` or `required`, with a message by the chart's author. */
class ChartFailure extends TemplateError {}

/** Helm's `cleanupParseError` and `reformatExecErrorMsg`. */
function formatError(error: TemplateError): string {
  if (!(error instanceof ExecError)) {
    const [, location, ...rest] = error.message.split(': ')
    return location ? `parse error at (${location}): ${rest.at(-1)}` : error.message
  }
  const chain: Error[] = []
  for (let link: unknown = error; link instanceof Error; link = link.cause) chain.push(link)
  const origin = chain.at(-1)
  if (origin instanceof ChartFailure) {
    return `execution error at (${error.location}): ${origin.message}`
  }
  if (!chain.every(({ message }) => message.startsWith('template: '))) return error.message
  const frames = chain.map((link) =>
    link instanceof ExecError
      ? `${link.location}\n  ${link.context}:\n    ${link.reason.message.split(' template:')[0]}`
      : link.message,
  )
  return frames.filter((frame, index) => frame !== frames[index - 1]).join('\n')
}
