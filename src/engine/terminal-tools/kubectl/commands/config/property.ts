// `kubectl config set` and `unset`. Mirrors `modifyConfig` and `newNavigationSteps` in
// k8s.io/kubectl/pkg/cmd/config.
import { encodeBase64 } from '../../../../std/base64'
import { bytesOf } from '../../../../std/bytes'
import { CliFailure } from '../../../cobra/failure'
import type { Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { ConfigFiles, entryFields, type KubeconfigSection } from './config-files'
import { rejectWrongArgCount } from './contexts'

interface Property {
  readonly section: KubeconfigSection
  readonly name: string
  /**
   * The field within the kubeconfig entry. Undefined if the property path refers to the whole
   * entry.
   */
  readonly field?: string
}

const goTypeNames = { clusters: 'Cluster', contexts: 'Context', users: 'AuthInfo' } as const

/** The fields that are lists or objects, which `config set` can't set. */
const structuredFields = ['as-groups', 'as-user-extra', 'auth-provider', 'exec']

/**
 * Parses a property path such as `clusters.NAME.server`. `NAME` may contain dots if an entry with
 * that name exists; the longest match wins.
 */
function parseProperty(files: ConfigFiles, path: string): Property {
  const [section = '', ...more] = path.split('.')
  if (!Object.hasOwn(goTypeNames, section) || more.length === 0) {
    throw new CliFailure(`unable to parse ${path} after [] at api.Config`)
  }
  const rest = more.join('.')
  const entryNames = [...files.entries(section as KubeconfigSection).keys()]
  const found = entryNames.filter((name) => rest === name || rest.startsWith(`${name}.`))
  const name = found.toSorted((a, b) => b.length - a.length)[0] ?? (more[0] as string)
  const field = rest.slice(name.length + 1)
  const property = { section: section as KubeconfigSection, name }
  if (field === '') return property
  if (!entryFields[property.section].includes(field) || structuredFields.includes(field)) {
    throw new CliFailure(`unable to parse ${path} after [] at api.${goTypeNames[property.section]}`)
  }
  return { ...property, field }
}

export const setProperty: Command = {
  ...interfaceOf('config set'),
  *run(call) {
    if (yield* rejectWrongArgCount(call, 2)) return 1
    const [path = '', value = ''] = call.args
    const files = new ConfigFiles(call)
    if (path === 'current-context') files.current = value
    else {
      const { section, name, field } = parseProperty(files, path)
      if (!field) throw new CliFailure(`unable to set ${path}: it has fields of its own`)
      const existing = files.entries(section).get(name)
      const parsedValue = parseValue(field, value, call.flags.is('set-raw-bytes'))
      files.set(section, name, { ...existing, [field]: parsedValue })
    }
    files.save()
    yield* call.print(`Property "${path}" set.\n`)
    return 0
  },
}

function parseValue(field: string, value: string, isRaw: boolean): unknown {
  if (/^(insecure-skip-tls-verify|disable-compression)$/.test(field))
    return /^(1|t|true)$/i.test(value)
  if (!field.endsWith('-data') || !isRaw) return value
  return encodeBase64(bytesOf(value))
}

export const unsetProperty: Command = {
  ...interfaceOf('config unset'),
  *run(call) {
    if (yield* rejectWrongArgCount(call, 1)) return 1
    const [path = ''] = call.args
    const files = new ConfigFiles(call)
    if (path === 'current-context') files.current = ''
    else if (Object.hasOwn(goTypeNames, path)) {
      for (const name of files.entries(path as KubeconfigSection).keys())
        files.delete(path as KubeconfigSection, name)
    } else {
      const { section, name, field } = parseProperty(files, path)
      const existing = files.entries(section).get(name)
      if (field) files.set(section, name, { ...existing, [field]: undefined })
      else files.delete(section, name)
    }
    files.save()
    yield* call.print(`Property "${path}" unset.\n`)
    return 0
  },
}
