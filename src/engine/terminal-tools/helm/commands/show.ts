import { findByPath } from '../../../api/json-path/evaluate'
import { JsonPathError } from '../../../api/json-path/syntax'
import { sortKeys } from '../../../std/go-text'
import type { Flags } from '../../../std/pflag/flags'
import { pathText } from '../../kubectl/printers/json-path'
import type { HelmCommand } from '../call'
import type { Chart } from '../chart/chart'
import { fileText } from '../chart/decode'
import { HelmError } from '../chart/error'
import { crdsOf } from '../chart/render'
import { stringFlag } from '../flags'
import { chartPathFlags, locateChart } from '../repository/locate'
import { toYaml } from '../templates/values'

export const show: HelmCommand = {
  name: 'show',
  aliases: ['inspect'],
  short: 'print the parts of a chart',
  commands: [
    showCommand('all', 'Chart.yaml, default values, README and CRDs', allText),
    showCommand('chart', 'Chart.yaml', chartText),
    showCommand('crds', 'CRDs', crdsText),
    showCommand('readme', 'README', readmeText),
    {
      ...showCommand('values', 'default values', valuesText),
      flags: [...chartPathFlags, stringFlag('jsonpath', 'select values, as in {.image.tag}')],
    },
  ],
}

function showCommand(
  name: string,
  subject: string,
  format: (chart: Chart, flags: Flags) => string,
): HelmCommand {
  return {
    name,
    short: `print a chart's ${subject}`,
    usage: '[CHART]',
    args: [1, 1],
    flags: chartPathFlags,
    *run(call) {
      yield* call.print(format(yield* locateChart(call, call.args[0] as string), call.flags))
    },
  }
}

function allText(chart: Chart): string {
  const parts = [chartText(chart), valuesText(chart), readmeText(chart)]
  return parts.filter(Boolean).join('---\n') + crdsText(chart)
}

function chartText({ metadata }: Chart): string {
  return `${toYaml(metadata)}\n`
}

function valuesText({ values, valuesFile }: Chart, flags?: Flags): string {
  const template = flags?.text('jsonpath')
  if (!template) return valuesFile === undefined ? '' : `${fileText(valuesFile)}\n`
  try {
    return pathText(findByPath(template, sortKeys(values), { allowsMissing: true }))
  } catch (error) {
    if (!(error instanceof JsonPathError)) throw error
    throw new HelmError(`error parsing jsonpath ${template}: ${error.message}`)
  }
}

function readmeText({ files }: Chart): string {
  const readme = files.find(({ name }) => /^readme(\.md|\.txt)?$/i.test(name))
  return readme ? `${fileText(readme.data)}\n` : ''
}

function crdsText(chart: Chart): string {
  return crdsOf(chart)
    .map(({ manifest }) => `${manifest.startsWith('---') ? '' : '---\n'}${manifest}\n`)
    .join('')
}
