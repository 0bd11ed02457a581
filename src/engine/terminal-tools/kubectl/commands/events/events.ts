// `kubectl events`. Mirrors `EventsOptions.Run` in k8s.io/kubectl.
import type { Event } from '../../../../api/generated/core-v1'
import { resourcePath } from '../../../../api/object'
import type { WatchEvent } from '../../../../client/request'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { goSort } from '../../printers/go-sort'
import { formatOf, outputOf, printFormatted } from '../../printers/output-format'
import { unknownFormat } from '../../printers/print-objects'
import { TabWriter } from '../../printers/tab-writer'
import { typedOrder } from '../../printers/typed-order'
import { watchCollection } from '../../watch-collection'
import { eventCells, eventHeading, lastObservedTimeOf } from './event-cells'

const validTypes = ['Normal', 'Warning']

export const events: Command = {
  ...interfaceOf('events'),
  *run(call) {
    const { flags, args } = call
    if (args.length > 0) throw call.usageError(`unexpected arguments: [${args.join(' ')}]`)
    const types = flags.list('types').filter((type) => type !== '')
    for (const type of types) {
      if (!validTypes.some((validType) => validType.toLowerCase() === type.toLowerCase())) {
        throw new CliFailure('valid --types are Normal or Warning')
      }
    }
    const resource = yield* call.client.resource('events')
    const isAllNamespaces = flags.is('all-namespaces')
    const namespace = isAllNamespaces ? undefined : call.namespace
    const query = yield* involvedObjectQuery(call)
    const matchesTypes = ({ type = '' }: Event) =>
      types.length === 0 || types.some((item) => item.toLowerCase() === type.toLowerCase())
    const all = yield* call.client.list<Event>(resource, namespace, query)
    const found = goSort(
      all.filter(matchesTypes),
      (a, b) => lastObservedTimeOf(a) - lastObservedTimeOf(b),
    )
    const printEvents = createEventPrinter(call)
    if (found.length === 0 && outputOf(call) === '' && !flags.is('watch')) {
      yield* call.printError(
        isAllNamespaces ? 'No events found.' : `No events found in ${call.namespace} namespace.`,
      )
      return 0
    }
    if (!flags.is('watch')) {
      yield* printEvents(found)
      return 0
    }
    for (const event of found) yield* printEvents([event])
    const request = {
      method: 'GET' as const,
      path: resourcePath(resource, namespace ? { namespace } : {}),
      query,
    }
    const seen = new Set(found.map(({ metadata }) => metadata.resourceVersion))
    return yield* watchCollection(
      call,
      request,
      function* next({ type, object }: WatchEvent<Event>) {
        if (type === 'DELETED' || seen.has(object.metadata.resourceVersion)) return
        if (matchesTypes(object)) yield* printEvents([object])
      },
    )
  },
}

/**
 * Converts `--for pod/web` into a query with a field selector on `involvedObject`. The query is
 * empty if the flag is not set.
 */
function* involvedObjectQuery(call: Call): Task<{ readonly [name: string]: string }> {
  const subject = call.flags.text('for')
  if (subject === '') return {}
  const [type = '', name = '', ...more] = subject.split('/')
  if (type === '' || name === '' || more.length > 0) {
    throw new CliFailure('--for must be in resource/name form')
  }
  const { kind, group, version } = yield* call.client.resource(type)
  const apiVersion = group ? `${group}/${version}` : version
  const fields = { kind, apiVersion, name }
  const selector = Object.entries(fields).map(
    ([field, value]) => `involvedObject.${field}=${value}`,
  )
  return { fieldSelector: selector.join(',') }
}

/**
 * Returns a function that prints events in the requested output format. A table's heading is
 * printed only on the first call.
 */
function createEventPrinter(call: Call): (events: readonly Event[]) => Task<unknown> {
  const output = outputOf(call)
  if (output === '') {
    const isAllNamespaces = call.flags.is('all-namespaces')
    const writer = new TabWriter()
    let heading = call.flags.is('no-headers') ? [] : [eventHeading(isAllNamespaces)]
    return (found) => {
      const rows = found.map((event) => eventCells(event, call.env.now(), isAllNamespaces))
      const lines = [...heading, ...rows]
      heading = []
      return call.print(writer.text(lines))
    }
  }
  // With `-o name`, upstream kubectl prints nothing for a list of events.
  if (output === 'name') return () => call.print('')
  const format = formatOf(call)
  if (!format) throw unknownFormat(output)
  return (found) => {
    const items = found.map((event) => ({ firstTimestamp: null, lastTimestamp: null, ...event }))
    const list = { kind: 'EventList', apiVersion: 'v1', metadata: {}, items }
    return printFormatted(call, format, typedOrder(list), true)
  }
}
