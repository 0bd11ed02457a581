// `kubectl autoscale`. Mirrors `AutoscaleOptions.Run` in k8s.io/kubectl.

import { withLastApplied } from '../../../api/apply/last-applied'
import { canonicalQuantity, parseQuantity } from '../../../api/machinery/quantity'
import { apiVersionOf, type KubeObject } from '../../../api/object'
import { HORIZONTALPODAUTOSCALERS } from '../../../api/resources'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { ServerFailure, tryEach } from '../failure'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { type Target, targetsOf } from '../select'
import { withChangeCause } from '../writing/record'
import { createObjectWriter, objectLocation } from '../writing/writing'
import { metadataOf, requireFlags } from './create/subcommand'

export const autoscale: Command = {
  ...interfaceOf('autoscale'),
  *run(call) {
    const { flags } = call
    requireFlags(call, ['max'])
    const writer = yield* createObjectWriter(call)
    validateFlags(call)
    const printer = new ObjectPrinter(call, { operation: 'autoscaled', isBuilt: true })
    const targets = yield* targetsOf(call)
    yield* tryEach(targets, function* (target) {
      const { resource, namespace, name } = target
      yield* call.client.get(resource, objectLocation(namespace, name))
      if (!resource.subresources.includes('scale')) {
        const gv = apiVersionOf(resource)
        throw new CliFailure(
          `cannot autoscale a ${resource.kind}: could not find scale subresource for ${gv.includes('/') ? gv : `/${gv}`}, Resource=${resource.resource} in discovery information`,
        )
      }
      const object = withChangeCause(call, autoscalerOf(call, target))
      if (writer.dryRun === 'client') {
        yield* printer.print(object, 'created')
        return
      }
      const toCreate = flags.is('save-config') ? withLastApplied(object) : object
      try {
        yield* printer.print(
          yield* writer.create(HORIZONTALPODAUTOSCALERS, { namespace }, toCreate),
        )
      } catch (error) {
        if (!(error instanceof ServerFailure) || canFallBackToV1(call)) throw error
        const reason = flags.text('cpu') ? '%!w(<nil>)' : 'empty input'
        throw new CliFailure(
          `failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: ${reason}`,
        )
      }
    })
    if (targets.length === 0) throw new CliFailure('no objects passed to autoscale')
  },
}

/**
 * Whether upstream kubectl would fall back to autoscaling/v1 after the v2 request fails, and so
 * report the server's error. Version v1 supports only a CPU percentage, which the fallback reads
 * from `--cpu` alone.
 */
function canFallBackToV1({ flags }: Call): boolean {
  return !flags.text('memory') && flags.text('cpu').endsWith('%')
}

function validateFlags({ flags }: Call): void {
  const [min, max] = [flags.number('min'), flags.number('max')]
  if (max < 1) throw new CliFailure(`--max=MAXPODS is required and must be at least 1, max: ${max}`)
  if (max < min) {
    throw new CliFailure(
      `--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`,
    )
  }
  if (flags.number('cpu-percent') > 0 && flags.text('cpu')) {
    throw new CliFailure('--cpu-percent and --cpu are mutually exclusive')
  }
}

function autoscalerOf(call: Call, { resource, name }: Target): KubeObject {
  const { flags } = call
  const min = flags.number('min')
  const percent = flags.number('cpu-percent')
  const metrics = [
    ...(percent > 0 ? [parseMetric('cpu', `${percent}%`)] : []),
    ...(flags.text('cpu') ? [parseMetric('cpu', flags.text('cpu'))] : []),
    ...(flags.text('memory') ? [parseMetric('memory', flags.text('memory'))] : []),
  ]
  return {
    kind: 'HorizontalPodAutoscaler',
    apiVersion: 'autoscaling/v2',
    metadata: metadataOf(call, flags.text('name') || name),
    spec: {
      scaleTargetRef: { kind: resource.kind, name, apiVersion: apiVersionOf(resource) },
      ...(min > 0 ? { minReplicas: min } : {}),
      maxReplicas: flags.number('max'),
      ...(metrics.length > 0 ? { metrics } : {}),
    },
    status: { desiredReplicas: 0, currentMetrics: null },
  } as KubeObject
}

const defaultUnits = { cpu: 'm', memory: 'Mi' }

/**
 * Parses `--cpu` or `--memory` into a resource metric: either a percentage of the request (`80%`)
 * or a quantity. A bare number means millicores or MiB.
 */
function parseMetric(name: 'cpu' | 'memory', input: string): object {
  const text = input.trim()
  const resource = (target: object) => ({ type: 'Resource', resource: { name, target } })
  if (text.endsWith('%')) {
    const percent = text.slice(0, -1)
    if (!/^\+?\d+$/.test(percent)) throw new CliFailure(`invalid percentage value: ${percent}`)
    return resource({ type: 'Utilization', averageUtilization: Number(percent) })
  }
  const amount = /^[-+]?(\d+\.?\d*|\.\d+)$/.test(text)
    ? `${Number(text)}${defaultUnits[name]}`
    : text
  if (!parseQuantity(amount).ok) throw new CliFailure(`invalid resource ${name} value: ${text}`)
  return resource({ type: 'AverageValue', averageValue: canonicalQuantity(amount) })
}
