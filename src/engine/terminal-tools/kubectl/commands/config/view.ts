// `kubectl config view`. Mirrors `ViewOptions.Run` in k8s.io/kubectl/pkg/cmd/config.
import type { KubeObject } from '../../../../api/object'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { printObjects } from '../../printers/print-objects'
import { fileFlags, readBase64 } from './clusters-and-users'
import { type ConfigFields, ConfigFiles, configOf } from './config-files'

const omitted = 'DATA+OMITTED'

/**
 * Placeholders that `config view` prints instead of certificates and credentials, unless `--raw` is
 * set.
 */
const redactions: ConfigFields = {
  'certificate-authority-data': omitted,
  'client-certificate-data': omitted,
  'client-key-data': omitted,
  token: 'REDACTED',
  password: 'REDACTED',
}

type Entries = ReadonlyMap<string, ConfigFields>

export const view: Command = {
  ...interfaceOf('config view'),
  *run(call) {
    if (call.args.length > 0)
      throw call.usageError(`unexpected arguments: [${call.args.join(' ')}]`)
    const { flags } = call
    const files = new ConfigFiles(call)
    let sections = {
      clusters: files.entries('clusters'),
      contexts: files.entries('contexts'),
      users: files.entries('users'),
    }
    const current = flags.text('context') || files.current
    if (flags.is('minify')) {
      const context = sections.contexts.get(current)
      if (!context) {
        throw new CliFailure(
          current === ''
            ? 'current-context must exist in order to minify'
            : `cannot locate context ${current}`,
        )
      }
      sections = {
        clusters: selectEntry(sections.clusters, context.cluster),
        contexts: selectEntry(sections.contexts, current),
        users: selectEntry(sections.users, context.user),
      }
    }
    if (flags.is('flatten')) {
      const { clusters, users } = sections
      sections = { ...sections, clusters: embed(call, clusters), users: embed(call, users) }
    } else if (!flags.is('raw')) {
      sections = { ...sections, clusters: redact(sections.clusters), users: redact(sections.users) }
    }
    const config = configOf(sections, current) as unknown as KubeObject
    yield* printObjects(call, [config], { operation: '', isBuilt: true })
  },
}

const selectEntry = (entries: Entries, entryName: unknown): Entries =>
  new Map([...entries].filter(([name]) => name === entryName))

/** Replaces the paths of certificates and keys with the files' contents: `FlattenConfig`. */
function embed(call: Call, entries: Entries): Entries {
  const embedFields = (fields: ConfigFields) =>
    Object.fromEntries(
      Object.entries(fields).map(([key, value]) =>
        fileFlags.includes(key) && value
          ? [`${key}-data`, readBase64(call, String(value))]
          : [key, value],
      ),
    )
  return new Map([...entries].map(([name, fields]) => [name, embedFields(fields)]))
}

function redact(entries: Entries): Entries {
  const redactFields = (fields: ConfigFields) =>
    Object.fromEntries(
      Object.entries(fields).map(([key, value]) => [key, redactions[key] ?? value]),
    )
  return new Map([...entries].map(([name, fields]) => [name, redactFields(fields)]))
}
