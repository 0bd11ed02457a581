// `kubectl api-resources`. Mirrors `APIResourceOptions.RunAPIResources` in k8s.io/kubectl.
import { staleDiscoveryMessage } from '../../../api/machinery/discovery'
import type { KubeObject } from '../../../api/object'
import { fullName, groupVersionOf, type ResourceVersionInfo } from '../../../client/discovery'
import type { Task } from '../../../sim/task'
import { compareText } from '../../../std/go-text'
import type { Flags } from '../../../std/pflag/flags'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { formatOf, printFormatted } from '../printers/output-format'
import { unknownFormatOf } from '../printers/print-objects'
import { TabWriter } from '../printers/tab-writer'

export const apiResources: Command = {
  ...interfaceOf('api-resources'),
  *run(call) {
    const { flags, args } = call
    if (args.length > 0) throw call.usageError(`unexpected arguments: [${args.join(' ')}]`)
    const order = flags.text('sort-by')
    if (!['', 'name', 'kind'].includes(order)) {
      throw new CliFailure('--sort-by accepts only name or kind')
    }
    const output = flags.text('output')
    if (!/^(|wide|name|json|k?yaml)$/.test(output)) {
      throw unknownFormatOf(output, ['json', 'kyaml', 'name', 'wide', 'yaml'])
    }
    const found = sortResources((yield* call.client.resources()).filter(matchesFlags(flags)), order)
    yield* printResources(call, found)
    const { staleVersions } = call.client
    if (staleVersions.length > 0) throw new CliFailure(staleDiscoveryMessage(staleVersions))
  },
}

function* printResources(call: Call, found: readonly ResourceVersionInfo[]): Task<void> {
  const { flags } = call
  const output = flags.text('output')
  if (output === 'name') {
    yield* call.print(found.map((resource) => `${fullName(resource)}\n`).join(''))
    return
  }
  const format = output === '' || output === 'wide' ? undefined : formatOf(call)
  if (format) {
    yield* printFormatted(call, format, resourceList(found), true)
    return
  }
  const isWide = output === 'wide'
  const heading = ['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND']
  if (isWide) heading.push('VERBS', 'CATEGORIES')
  const rows = found.map((resource) => cellsOf(resource, isWide))
  const lines = flags.is('no-headers') ? rows : [heading, ...rows]
  yield* call.print(new TabWriter().text(lines))
}

const matchesFlags = (flags: Flags) => (resource: ResourceVersionInfo) => {
  const { group, namespaced, isPreferred, verbs, categories } = resource
  return (
    isPreferred &&
    (!flags.has('api-group') || flags.text('api-group') === group) &&
    (!flags.has('namespaced') || flags.is('namespaced') === namespaced) &&
    flags.list('verbs').every((verb) => verbs.includes(verb)) &&
    flags.list('categories').every((category) => categories.includes(category))
  )
}

function sortResources(
  found: readonly ResourceVersionInfo[],
  order: string,
): readonly ResourceVersionInfo[] {
  if (order === 'name') return found.toSorted((a, b) => compareText(a.resource, b.resource))
  if (order === 'kind') return found.toSorted((a, b) => compareText(a.kind, b.kind))
  return found.toSorted(
    (a, b) => compareText(a.group, b.group) || compareText(a.resource, b.resource),
  )
}

function cellsOf(resource: ResourceVersionInfo, isWide: boolean): string[] {
  const { shortNames, namespaced, kind, verbs, categories } = resource
  return [
    resource.resource,
    shortNames.join(','),
    groupVersionOf(resource),
    String(namespaced),
    kind,
    ...(isWide ? [verbs.join(','), categories.join(',')] : []),
  ]
}

function resourceList(found: readonly ResourceVersionInfo[]): KubeObject {
  const resources = found.map(
    ({ resource, singular, namespaced, group, version, kind, ...more }) => ({
      name: resource,
      singularName: singular,
      namespaced,
      ...(group ? { group } : {}),
      version,
      kind,
      verbs: more.verbs,
      ...(more.shortNames.length > 0 ? { shortNames: more.shortNames } : {}),
      ...(more.categories.length > 0 ? { categories: more.categories } : {}),
    }),
  )
  const list = { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: '', resources }
  return list as unknown as KubeObject
}
