// `kubectl create namespace`, `serviceaccount`, `priorityclass`, `quota` and `poddisruptionbudget`.
// Mirrors `NamespaceOptions`, `ServiceAccountOpts`, `PriorityClassOptions`, `QuotaOpts` and
// `PodDisruptionBudgetOpts` in k8s.io/kubectl.
import { canonicalQuantity, parseQuantity } from '../../../../api/machinery/quantity'
import { parseLabelSelector } from '../../../../api/machinery/selectors'
import type { KubeObject } from '../../../../api/object'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { toLabelSelector } from '../../writing/label-selector'
import { createSubcommand, metadataOf } from './subcommand'

export const createNamespace = createSubcommand('create namespace', {
  resource: 'namespaces',
  isClusterWide: true,
  build: (_, name) => ({
    kind: 'Namespace',
    apiVersion: 'v1',
    metadata: { name },
    spec: {},
    status: {},
  }),
})

export const createServiceAccount = createSubcommand('create serviceaccount', {
  resource: 'serviceaccounts',
  errorPrefix: 'failed to create serviceaccount: ',
  build: (call, name) => ({
    kind: 'ServiceAccount',
    apiVersion: 'v1',
    metadata: metadataOf(call, name),
  }),
})

export const createPriorityClass = createSubcommand('create priorityclass', {
  resource: 'priorityclasses',
  isClusterWide: true,
  errorPrefix: 'failed to create priorityclass: ',
  build({ flags }, name) {
    const description = flags.text('description')
    return {
      kind: 'PriorityClass',
      apiVersion: 'scheduling.k8s.io/v1',
      metadata: { name },
      value: flags.number('value'),
      ...(flags.is('global-default') ? { globalDefault: true } : {}),
      ...(description ? { description } : {}),
      preemptionPolicy: flags.text('preemption-policy'),
    } as KubeObject
  },
})

export const createQuota = createSubcommand('create quota', {
  resource: 'resourcequotas',
  errorPrefix: 'failed to create quota: ',
  build(call, name) {
    const hard = Object.fromEntries(splitFlag(call, 'hard').map(parseHardLimit))
    const scopes = splitFlag(call, 'scopes')
    if (scopes.includes('')) throw new CliFailure('invalid resource quota scope ""')
    return {
      kind: 'ResourceQuota',
      apiVersion: 'v1',
      metadata: metadataOf(call, name),
      spec: {
        ...(Object.keys(hard).length > 0 ? { hard } : {}),
        ...(scopes.length > 0 ? { scopes } : {}),
      },
      status: {},
    }
  },
})

const splitFlag = ({ flags }: Call, name: string) =>
  flags.text(name) === '' ? [] : flags.text(name).split(',')

/** Parses one `--hard` entry and canonicalizes its quantity: `cpu=1000m` becomes `['cpu', '1']`. */
function parseHardLimit(entry: string): readonly [string, string] {
  const parts = entry.split('=')
  if (parts.length !== 2) {
    throw new CliFailure(`Invalid argument syntax ${entry}, expected <resource>=<value>`)
  }
  const [name = '', amount = ''] = parts
  const parsed = parseQuantity(amount)
  if (!parsed.ok) throw new CliFailure(parsed.error)
  return [name, canonicalQuantity(amount) ?? amount]
}

export const createPodDisruptionBudget = createSubcommand('create poddisruptionbudget', {
  resource: 'poddisruptionbudgets',
  errorPrefix: 'failed to create poddisruptionbudgets: ',
  build(call, name) {
    const { flags } = call
    const [minAvailable, maxUnavailable] = [
      flags.text('min-available'),
      flags.text('max-unavailable'),
    ]
    const selector = flags.text('selector')
    if (!selector) throw new CliFailure('a selector must be specified')
    if (!minAvailable && !maxUnavailable) {
      throw new CliFailure('one of min-available or max-unavailable must be specified')
    }
    if (minAvailable && maxUnavailable) {
      throw new CliFailure('min-available and max-unavailable cannot be both specified')
    }
    const count = minAvailable || maxUnavailable
    if (!/^\d+%?$/.test(count)) {
      throw new CliFailure(
        `invalid format specified for ${minAvailable ? 'min-available' : 'max-unavailable'}`,
      )
    }
    const amount = count.endsWith('%') ? count : Number(count)
    const parsed = parseLabelSelector(selector)
    if (!parsed.ok) throw new CliFailure(parsed.error)
    return {
      kind: 'PodDisruptionBudget',
      apiVersion: 'policy/v1',
      metadata: metadataOf(call, name),
      spec: {
        ...(minAvailable ? { minAvailable: amount } : {}),
        selector: toLabelSelector(parsed.selector),
        ...(maxUnavailable ? { maxUnavailable: amount } : {}),
      },
      status: { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 },
    }
  },
})
