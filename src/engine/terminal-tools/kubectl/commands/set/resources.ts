// `kubectl set resources`. Mirrors `SetResourcesOptions.Run` in k8s.io/kubectl.
import type { Container } from '../../../../api/generated/core-v1'
import { canonicalQuantity, parseQuantity } from '../../../../api/machinery/quantity'
import { CliFailure } from '../../../cobra/failure'
import type { Command } from '../../call'
import { UnprefixedFailure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { fetchAllObjects } from '../../writing/change'
import { containerNameMatcher, withContainers, withPodSpec } from '../../writing/pod-spec'
import { createObjectWriter } from '../../writing/writing'
import { changeEach, validateSelection } from './change'

type ResourceList = { readonly [resource: string]: string }

export const setResources: Command = {
  ...interfaceOf('set resources'),
  *run(call) {
    const { flags, args } = call
    const writer = yield* createObjectWriter(call)
    const found = yield* fetchAllObjects(call, args)
    validateSelection(call)
    const [limits, requests] = [flags.text('limits'), flags.text('requests')]
    if (!limits && !requests) {
      throw new CliFailure(
        'you must specify an update to requests or limits (in the form of --requests/--limits)',
      )
    }
    const requirements = {
      limits: parseResourceList(limits),
      requests: parseResourceList(requests),
    }
    const pattern = flags.text('containers')
    const matchesContainer = containerNameMatcher(pattern)
    yield* changeEach(call, writer, found, {
      operation: 'resource requirements updated',
      errorPrefix: 'failed to patch resources update to pod template ',
      change: (object) =>
        withPodSpec(object, (spec) => {
          const all = [...spec.containers, ...(spec.initContainers ?? [])]
          if (!all.some(({ name }) => matchesContainer(name))) {
            throw new UnprefixedFailure(`error: unable to find container named ${pattern}`)
          }
          return withContainers(spec, matchesContainer, (container) =>
            withRequirements(container, requirements),
          )
        }),
    })
  },
}

function withRequirements(
  container: Container,
  { limits, requests }: { readonly limits: ResourceList; readonly requests: ResourceList },
): Container {
  const { resources = {} } = container
  const has = (list: ResourceList) => Object.keys(list).length > 0
  return {
    ...container,
    resources: {
      ...resources,
      ...(has(limits) ? { limits: { ...resources.limits, ...limits } } : {}),
      ...(has(requests) ? { requests: { ...resources.requests, ...requests } } : {}),
    },
  }
}

function parseResourceList(text: string): ResourceList {
  if (text === '') return {}
  const pairs = text.split(',').map((entry) => {
    const parts = entry.split('=')
    const [name = '', amount = ''] = parts
    if (parts.length !== 2) {
      throw new CliFailure(`invalid argument syntax ${entry}, expected <resource>=<value>`)
    }
    const parsed = parseQuantity(amount)
    if (!parsed.ok) throw new CliFailure(parsed.error)
    return [name, canonicalQuantity(amount) ?? amount]
  })
  return Object.fromEntries(pairs)
}
