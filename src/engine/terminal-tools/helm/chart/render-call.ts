// The inputs of rendering that `template`, `install` and `upgrade` take from their invocation.

import type { Flag } from '../../../std/pflag/flags'
import { baseName } from '../../../userland/shell/programs/files/paths'
import type { HelmCall } from '../call'
import { boolFlag, stringFlag } from '../flags'
import type { TemplateHost } from '../templates/host'
import { HelmError } from './error'
import { runTemplates } from './render'

export const nameFlags: readonly Flag[] = [
  boolFlag('generate-name', 'name the release after the chart and the time', { short: 'g' }),
  stringFlag('name-template', 'a template for the name of the release'),
]

/** Returns a host on the run's clock and seed. Lines for stderr are added to `log`. */
export function templateHost({ env }: HelmCall, log: string[] = []): TemplateHost {
  return {
    now: Math.floor(env.now() / 1000),
    random: () => env.random(2 ** 30) / 2 ** 30,
    log: (line) => log.push(line),
    recordGap: (gap) => env.recordGap(gap),
  }
}

/** Reads the operands `[NAME] CHART`. Helm's `NameAndChart`. */
export function nameAndChart(call: HelmCall, defaultName?: string): [name: string, chart: string] {
  const [first = '', second, ...extra] = call.args
  if (extra.length > 0) {
    throw new HelmError(`expected at most two arguments, unexpected arguments: ${extra.join(', ')}`)
  }
  if (second === undefined) return [generateName(call, first, defaultName), first]
  const conflict = nameFlags.find(({ name }) => !call.flags.isDefault(name))
  if (conflict) throw new HelmError(`cannot set --${conflict.name} and also specify a name`)
  return [first, second]
}

function generateName(call: HelmCall, chart: string, defaultName: string | undefined): string {
  const host = templateHost(call)
  const name = 'name-template'
  const text = call.flags.text(name)
  if (text) return runTemplates([{ name, text, scope: {}, basePath: '' }], host).get(name) ?? ''
  if (defaultName) return defaultName
  if (!call.flags.is('generate-name')) {
    throw new HelmError('must either provide a name or specify --generate-name')
  }
  return `${baseName(chart).split('.')[0] || 'chart'}-${Math.floor(host.now / 1000)}`
}
