// `kubectl cluster-info dump`. Mirrors `ClusterInfoDumpOptions.Run` in k8s.io/kubectl.
import type { Pod } from '../../../../api/generated/core-v1'
import { type KubeObject, resourcePath } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { bytesOf } from '../../../../std/bytes'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import type { KubectlList } from '../../client'
import { interfaceOf } from '../../interface/interface'
import { formatOf, type ObjectFormatter } from '../../printers/output-format'
import { typedOrder } from '../../printers/typed-order'

const systemNamespace = 'kube-system'

/** The resources that are dumped for each namespace, in output order. */
const dumpedResources = [
  'events',
  'replicationcontrollers',
  'services',
  'daemonsets',
  'deployments',
  'replicasets',
  'pods',
]

export const dump: Command = {
  ...interfaceOf('cluster-info dump'),
  *run(call) {
    const { flags } = call
    const format = formatOf(call)
    if (!format)
      throw new CliFailure(
        `unable to match a printer suitable for the output format "${flags.text('output')}"`,
      )
    const writer = new DumpWriter(call, format)
    yield* writer.list('nodes')
    for (const namespace of yield* namespacesOf(call)) {
      for (const resource of dumpedResources) yield* writer.list(resource, namespace)
      yield* writer.logs(namespace)
    }
    const directory = flags.text('output-directory')
    if (directory && directory !== '-') yield* call.print(`Cluster info dumped to ${directory}\n`)
  },
}

function* namespacesOf(call: Call): Task<readonly string[]> {
  const requested = call.flags.list('namespaces').filter((name) => name !== '')
  if (call.flags.is('all-namespaces')) {
    const all = yield* call.client.list(yield* call.client.resource('namespaces'), undefined)
    return all.map(({ metadata }) => metadata.name)
  }
  return requested.length > 0 ? requested : [...new Set([systemNamespace, call.namespace])]
}

/**
 * Writes the cluster dump to stdout or, with `--output-directory`, to one directory per namespace.
 */
class DumpWriter {
  readonly #call: Call
  readonly #format: ObjectFormatter
  readonly #directory: string
  #isFirst = true

  constructor(call: Call, format: ObjectFormatter) {
    this.#call = call
    this.#format = format
    const directory = call.flags.text('output-directory')
    this.#directory = directory === '-' ? '' : directory
  }

  *list(name: string, namespace = ''): Task<void> {
    const { client, flags } = this.#call
    const resource = yield* client.resource(name)
    const path = resourcePath(resource, { namespace })
    const list = yield* client.request<KubectlList>({ method: 'GET', path })
    const items = flags.is('show-managed-fields')
      ? list.items
      : list.items.map(withoutManagedFields)
    const { text } = this.#format(typedOrder({ ...list, items }), this.#isFirst)
    if (this.#directory === '') this.#isFirst = false
    yield* this.#write(
      text,
      namespace,
      `${fileNames[name] ?? name}.${extensionOf(flags.text('output'))}`,
    )
  }

  *logs(namespace: string): Task<void> {
    const { client } = this.#call
    const resource = yield* client.resource('pods')
    for (const { metadata, spec } of yield* client.list<Pod>(resource, namespace)) {
      const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
      let text = ''
      for (const { name } of containers) {
        const path = resourcePath(resource, { namespace, name: metadata.name, subresource: 'log' })
        const response = yield* client.send({ method: 'GET', path, query: { container: name } })
        const subject = `container ${name} of pod ${namespace}/${metadata.name}`
        const log =
          typeof response.body === 'string'
            ? response.body
            : 'Request log error: container is not running\n'
        text += `==== START logs for ${subject} ====\n${log}==== END logs for ${subject} ====\n`
      }
      yield* this.#write(text, `${namespace}/${metadata.name}`, 'logs.txt')
    }
  }

  *#write(text: string, directory: string, name: string): Task<void> {
    if (this.#directory === '') {
      yield* this.#call.print(text)
      return
    }
    const { files } = this.#call.env
    let path = ''
    for (const part of `${this.#directory}/${directory}`.split('/')) {
      path += path === '' && part !== '' ? part : `/${part}`
      if (part !== '' && !files.stat(path).ok) files.makeDirectory(path)
    }
    const written = files.write(`${path.replace(/\/$/, '')}/${name}`, bytesOf(text))
    if (!written.ok) throw new CliFailure(`open ${path}/${name}: ${written.error}`)
  }
}

const fileNames: { readonly [resource: string]: string } = {
  replicationcontrollers: 'replication-controllers',
}

const extensionOf = (output: string) => (/^(json|yaml)$/.test(output) ? output : 'txt')

function withoutManagedFields(object: KubeObject): KubeObject {
  const { managedFields: _, ...metadata } = object.metadata
  return { ...object, metadata }
}
