import data from '../data/protobuf.json'

/** One field of a protobuf message, parsed from `data/protobuf.json`. */
export interface FieldDescriptor {
  readonly number: number
  /** The field's JSON name, or `...` for an embedded struct, whose fields are inlined in JSON. */
  readonly name: string
  /**
   * The field's type, such as `string`, `int32`, `[]Container`, `map<string>` or
   * `meta.v1.ObjectMeta`.
   */
  readonly type: string
  /** True if the field is a pointer in Go, so that absent differs from zero. */
  readonly isPointer: boolean
  /** True if JSON includes the field even when it is zero, because it lacks `omitempty`. */
  readonly keepsZero: boolean
}

const lines: { readonly [message: string]: string } = data

export function isMessage(name: string): boolean {
  return Object.hasOwn(lines, name)
}

const pattern = /^(.+)=(\d+)(?::([^*!]+))?([*!]?)$/

/**
 * The fields of a message such as `core.v1.Pod`, ordered by number. The data has one line per
 * message, with each field as `name=number:type`. The type defaults to string; `*` marks a pointer,
 * and `!` a zero value that JSON keeps.
 * Source: the generated.proto files and field declarations of Kubernetes' API packages v0.36
 * (Apache-2.0).
 */
export function fieldDescriptorsOf(message: string): readonly FieldDescriptor[] {
  const line = lines[message]
  if (line === undefined) throw new Error(`no protobuf message ${message}`)
  if (line === '') return []
  const packageName = message.slice(0, message.lastIndexOf('.'))
  return line.split(' ').map((field) => {
    const [, name = '', number, type = 'string', mark] = pattern.exec(field) ?? []
    return {
      number: Number(number),
      name,
      type: qualify(type, packageName),
      isPointer: mark === '*',
      keepsZero: mark === '!',
    }
  })
}

/**
 * Qualifies a type name with its package. A capitalized name without a dot is a message of the same
 * package.
 */
function qualify(type: string, packageName: string): string {
  return type.replace(/^(\[\]|map<)?([A-Z]\w*)(>?)$/, `$1${packageName}.$2$3`)
}

/** The `meta.v1` kinds that exist in every group and version. */
const commonKinds = new Set([
  'CreateOptions',
  'DeleteOptions',
  'GetOptions',
  'ListOptions',
  'PatchOptions',
  'UpdateOptions',
  'WatchEvent',
])
/** The `meta.v1` kinds that are served with `apiVersion: v1`. */
const unversionedKinds = new Set([
  'APIGroup',
  'APIGroupList',
  'APIResourceList',
  'APIVersions',
  'Status',
])

/** The protobuf message of a kind: `core.v1.Pod` for `v1` and `Pod`. Undefined if it has none. */
export function messageOfKind(apiVersion: string, kind: string): string | undefined {
  const slash = apiVersion.indexOf('/')
  const group = apiVersion.slice(0, Math.max(slash, 0))
  const version = apiVersion.slice(slash + 1)
  const first = group === '' ? 'core' : (group.split('.')[0] as string)
  const packageName = first === 'internal' ? 'apiserverinternal' : first
  const groupMessage = `${packageName}.${version}.${kind}`
  if (isMessage(groupMessage)) return groupMessage
  const isMeta =
    packageName === 'meta' || commonKinds.has(kind) || (group === '' && unversionedKinds.has(kind))
  const meta = `meta.v1.${kind}`
  return isMeta && isMessage(meta) ? meta : undefined
}
