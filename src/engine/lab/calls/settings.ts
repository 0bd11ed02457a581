// Flattens a container's variables, arguments and mounted files into keys with values.
import type { KeyToPath, Volume } from '../../api/generated/core-v1'
import { decodeBase64 } from '../../std/base64'
import type { Caller, CallSource, ConfigKey } from './call'
import { fileSettings } from './file-settings'

type GuessSource = Extract<CallSource, { readonly path: unknown }>

export interface Setting extends Omit<GuessSource, 'name'> {
  /** The variable's name, the flag, or the path of keys in a file. May be empty. */
  readonly key: string
  /** The value, with references to variables expanded. */
  readonly value: string
  /** Whether the container receives the value only because it takes all keys of an object. */
  readonly isBulk?: boolean
}

/** The most keys that are read from one ConfigMap or Secret. */
const keysMax = 1_000
const valueLengthMax = 8_192
/** Matches `$(NAME)`, `${NAME}`, `${NAME:default}`, `${NAME:-default}` and `$NAME`. */
const reference = /\$(?:\(([\w.-]+)\)|\{([\w.-]+)(?::-?([^{}]{0,500}))?\}|(\w+))/g

/** Returns a container's settings. Their `line` isn't masked yet. */
export function settingsOf(caller: Caller): readonly Setting[] {
  const variables = variablesOf(caller)
  const others = [...argumentsOf(caller), ...filesOf(caller)].map((setting) => ({
    ...setting,
    value: expand(setting.value, variables),
  }))
  return [...variables.values(), ...others]
}

function expand(text: string, variables: ReadonlyMap<string, Setting>): string {
  const cut = text.slice(0, valueLengthMax)
  if (!cut.includes('$')) return cut
  const replace = (all: string, ...[round, braced, fallback, plain]: (string | undefined)[]) => {
    const name = round ?? braced ?? plain ?? ''
    // The kubelet sets `MY_DB_SERVICE_HOST` to the address of the Service `my-db`.
    const service = /^(\w+)_SERVICE_HOST$/.exec(name)?.[1]?.toLowerCase().replaceAll('_', '-')
    return variables.get(name)?.value ?? fallback ?? service ?? all
  }
  return cut.replace(reference, replace).slice(0, valueLengthMax)
}

/** The values of a ConfigMap or a Secret. A Secret in the editor may still have `stringData`. */
function dataOf(caller: Caller, kind: ConfigKey['kind'], name = '') {
  const secret = kind === 'Secret' ? caller.secret(name) : undefined
  const plain = (kind === 'Secret' ? secret?.stringData : caller.configMap(name)?.data) ?? {}
  const encoded = secret?.data ?? {}
  return {
    keys: () => Object.keys({ ...encoded, ...plain }).slice(0, keysMax),
    get(key: string): string | undefined {
      if (Object.hasOwn(plain, key)) return String(plain[key])
      return Object.hasOwn(encoded, key) ? decodeBase64(String(encoded[key])) : undefined
    },
  }
}

export function variablesOf(caller: Caller): ReadonlyMap<string, Setting> {
  const { envFrom = [], env = [] } = caller.container
  const variables = new Map<string, Setting>()
  const add = (key: string, text: string, where: Pick<Setting, 'path' | 'from' | 'isBulk'>) => {
    const line = where.from?.kind === 'Secret' ? undefined : `${key}=${text}`
    variables.set(key, { type: 'variable', key, value: expand(text, variables), line, ...where })
  }
  for (const [index, { prefix = '', configMapRef, secretRef }] of envFrom.entries()) {
    const kind = secretRef ? 'Secret' : 'ConfigMap'
    const name = (secretRef ?? configMapRef)?.name ?? ''
    const data = dataOf(caller, kind, name)
    for (const key of data.keys()) {
      const where = { path: ['envFrom', index], from: { kind, name, key }, isBulk: true } as const
      add(prefix + key, data.get(key) ?? '', where)
    }
  }
  for (const [index, { name: variable, value, valueFrom }] of env.entries()) {
    const path = ['env', index]
    const kind = valueFrom?.secretKeyRef ? 'Secret' : 'ConfigMap'
    const { name = '', key } = valueFrom?.secretKeyRef ?? valueFrom?.configMapKeyRef ?? {}
    const text = key === undefined ? undefined : dataOf(caller, kind, name).get(key)
    if (key !== undefined && text !== undefined)
      add(variable, text, { path, from: { kind, name, key } })
    else if (valueFrom?.fieldRef?.fieldPath === 'metadata.namespace')
      add(variable, caller.namespace, { path })
    else add(String(variable), String(value ?? ''), { path })
  }
  return variables
}

/** Splits the command and the arguments into words, also inside a script, each with its flag. */
function argumentsOf({ container }: Caller): readonly Setting[] {
  const settings: Setting[] = []
  let previous = ''
  for (const field of ['command', 'args'] as const) {
    for (const [index, text] of (container[field] ?? []).entries()) {
      const lines = String(text).slice(0, valueLengthMax).split('\n')
      const code = lines.filter((line) => !/^\s*(#|echo\b[^;&|]*$)/.test(line))
      for (const word of code.join(' ').match(/[^\s"'`]+/g) ?? []) {
        const flag = /^-[\w.-]+$/.test(previous) && !word.startsWith('-') ? previous : ''
        const [, key = flag, value = word] = /^([\w.-]+)=(.*)$/.exec(word) ?? []
        const line = flag ? `${flag} ${word}` : word
        settings.push({ type: 'argument', key, value, line, path: [field, index] })
        previous = word
      }
    }
  }
  return settings
}

interface Projection {
  readonly kind: ConfigKey['kind']
  readonly name?: string | undefined
  readonly items?: readonly KeyToPath[] | undefined
}

function projectionsOf({ configMap, secret, projected }: Volume): readonly Projection[] {
  if (configMap) return [{ ...configMap, kind: 'ConfigMap' }]
  if (secret) return [{ kind: 'Secret', name: secret.secretName, items: secret.items }]
  return (projected?.sources ?? []).flatMap((source): Projection[] => {
    if (source.configMap) return [{ ...source.configMap, kind: 'ConfigMap' }]
    return source.secret ? [{ ...source.secret, kind: 'Secret' }] : []
  })
}

/** Returns the files from ConfigMaps and Secrets, each with its path in its mount, and that mount's index. */
export function mountedFilesOf(caller: Caller) {
  return (caller.container.volumeMounts ?? []).flatMap((mount, index) => {
    const volume = caller.spec.volumes?.find(({ name }) => name === mount.name)
    return (volume ? projectionsOf(volume) : []).flatMap(({ kind, name = '', items }) => {
      const data = dataOf(caller, kind, name)
      const files = items ?? data.keys().map((key) => ({ key, path: key }))
      return files
        .filter(({ path }) => !mount.subPath || `${path}/`.startsWith(`${mount.subPath}/`))
        .map(({ key, path }) => ({
          index,
          file: path,
          from: { kind, name, key },
          text: data.get(key) ?? '',
        }))
    })
  })
}

function filesOf(caller: Caller): readonly Setting[] {
  return mountedFilesOf(caller).flatMap(({ index, from, text }) =>
    fileSettings(from.key, text).map(
      (setting): Setting => ({
        ...setting,
        type: 'file',
        line: from.kind === 'Secret' ? undefined : setting.line,
        path: ['volumeMounts', index],
        from,
      }),
    ),
  )
}
