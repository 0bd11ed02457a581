// Parses subjects and X.509 extensions from openssl's flags and configuration files.
import type { Extensions } from '../../../../../api/pki/extensions'
import { type Attribute, attributeOids, type Name } from '../../../../../api/pki/name'
import { usageNames } from './text'

/** The `name = value` lines of each section. Those before the first heading are in section `''`. */
export type OpensslConfig = ReadonlyMap<string, readonly Attribute[]>

export function parseConfig(text: string): OpensslConfig {
  let section: Attribute[] = []
  const config = new Map([['', section]])
  for (const line of text.split('\n').map((line) => (line.split('#')[0] ?? '').trim())) {
    const at = line.indexOf('=')
    if (line.startsWith('[')) {
      section = []
      config.set(line.slice(1, -1).trim(), section)
    } else if (at > 0) section.push([line.slice(0, at).trim(), line.slice(at + 1).trim()])
  }
  return config
}

/** A setting of the `[req]` section. Undefined if it is absent. */
export const requestSetting = (config: OpensslConfig, name: string): string | undefined =>
  config.get('req')?.find(([key]) => key === name)?.[1]

const longTypes: { readonly [name: string]: string } = {
  commonName: 'CN',
  countryName: 'C',
  localityName: 'L',
  organizationName: 'O',
  organizationalUnitName: 'OU',
  stateOrProvinceName: 'ST',
}

/** Keeps the known attribute types. A number in front, as in `1.O`, lets a type repeat. */
function toName(pairs: readonly Attribute[]): Name {
  return pairs.flatMap(([key, value]): Attribute[] => {
    const name = key.replace(/^\d+\./, '')
    const type = Object.hasOwn(longTypes, name) ? (longTypes[name] as string) : name
    return attributeOids.has(type) && value !== '' ? [[type, value]] : []
  })
}

/** The subject in the configuration's `distinguished_name` section. Empty if there is none. */
export const configuredSubject = (config: OpensslConfig): Name =>
  toName(config.get(requestSetting(config, 'distinguished_name') ?? '') ?? [])

/** Parses a `-subj` argument such as `/O=dev/CN=jane`. Returns an error message if it is invalid. */
export function parseSubject(text: string): Name | string {
  if (!text.startsWith('/')) {
    return `subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'`
  }
  const parts = text.slice(1).split(/(?<!\\)\//)
  return toName(
    parts.map((part) => {
      const [, type = '', value = ''] = /^([^=]*)=([\s\S]*)$/.exec(part) ?? []
      return [type, value.replace(/\\(.)/g, '$1')]
    }),
  )
}

/** Parses the extensions of a configuration section, followed by those of `-addext` flags. */
export function parseExtensionLines(
  config: OpensslConfig,
  section: string | undefined,
  added: readonly string[] = [],
): Extensions {
  const lines = new Map([
    ...((section === undefined ? undefined : config.get(section)) ?? []),
    ...(parseConfig(added.join('\n')).get('') ?? []),
  ])
  const list = (name: string) => (lines.get(name) ?? '').split(',').map((item) => item.trim())
  const altNames = list('subjectAltName').flatMap((item): readonly Attribute[] => {
    if (item.startsWith('@')) return config.get(item.slice(1)) ?? []
    const at = item.indexOf(':')
    return [[item.slice(0, at), item.slice(at + 1).trim()]]
  })
  const namesOf = (type: string) =>
    altNames.filter(([key]) => key.split('.')[0] === type).map(([, value]) => value)
  const requested = [...list('keyUsage'), ...list('extendedKeyUsage')]
  return {
    usages: requested.flatMap((name) => usageNames.find((names) => names[1] === name)?.[0] ?? []),
    ...(lines.has('basicConstraints')
      ? { isCa: list('basicConstraints').some((item) => /^CA:TRUE$/i.test(item)) }
      : {}),
    dnsNames: namesOf('DNS'),
    ipAddresses: namesOf('IP'),
    emailAddresses: namesOf('email'),
    uris: namesOf('URI'),
  }
}
