// Turns the inputs that a click sends into the commands that a user could type.
import type { KubeObject } from '#engine/api/object'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { RunInput } from '#engine/lab/runs/run'
import { formatCommandLine } from '#engine/std/command-line'
import { isPlainObject } from '#engine/std/plain-object'
import { toYaml } from '#engine/std/yaml-text'

type ApiRequest = Extract<RunInput, { request: unknown }>['request']

/** The commands for the clock, lessons, files and shells, which `lab` doesn't need or offer. */
const skippedTypes = /^(speed|advance.*|settle|step|beginStep|finish.*|await.*|closeShell|write.*)$/

/** Undefined if the command has no place in a script. */
export function labCommandLine({ type, ...fields }: LabCommand): string | undefined {
  if ('line' in fields)
    return fields.machine ? formatCommandLine(['ssh', fields.machine, fields.line]) : fields.line
  if (skippedTypes.test(type)) return undefined
  const args = Object.entries(fields).flatMap(([name, value]) => {
    if (value === undefined) return []
    const text = typeof value === 'string' ? value : JSON.stringify(value)
    return name === 'machine' ? [text] : [`--${name}`, text]
  })
  return formatCommandLine(['lab', type, ...args])
}

/** The fields that another cluster assigns differently. */
const assignedFields =
  /^(uid|resourceVersion|generation|creationTimestamp|managedFields|ownerReferences|clusterIPs?)$/

/** A command that sends a whole object, without what the recorded cluster assigned to it. */
export function objectCommand(verb: 'create' | 'replace', object: object): string {
  const { status, ...fields } = object as KubeObject & { readonly status?: unknown }
  const own = (value: unknown) =>
    isPlainObject(value)
      ? Object.fromEntries(
          Object.entries(value).filter(
            ([key, field]) => !assignedFields.test(key) || field === 'None',
          ),
        )
      : value
  const manifest = Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [
      key,
      /^(metadata|spec)$/.test(key) ? own(value) : value,
    ]),
  )
  return withInput(`kubectl ${verb} -f -`, toYaml(manifest))
}

export const withInput = (line: string, text: string): string =>
  `${line} <<'END_OF_FILE'\n${text.replace(/\n$/, '')}\nEND_OF_FILE`

const objectPath = /^\/(?:api|apis\/([^/]+))\/[^/]+(?:\/namespaces\/([^/]+))?\/([^/]+)\/([^/]+)$/

/** Undefined if no command is known for the request. */
export function requestCommand(request: ApiRequest): string | undefined {
  const { method, path, body, contentType = '' } = request
  const json = typeof body === 'string' ? body : JSON.stringify(body)
  if (path.endsWith('/eviction')) {
    return `${formatCommandLine(['echo', json])} | ${formatCommandLine(['kubectl', 'create', '--raw', path, '-f', '-'])}`
  }
  if (isPlainObject(body) && body.metadata && (method === 'POST' || method === 'PUT')) {
    return objectCommand(method === 'POST' ? 'create' : 'replace', body)
  }
  const [, group, namespace, resource, name] = objectPath.exec(path) ?? []
  if (!resource || !name) return undefined
  const target = [group ? `${resource}.${group}` : resource, name]
  if (namespace) target.push('-n', namespace)
  if (method === 'DELETE')
    return formatCommandLine(['kubectl', 'delete', ...target, '--wait=false'])
  const type = /^application\/(strategic|merge|json)-/.exec(contentType)?.[1]
  return type && formatCommandLine(['kubectl', 'patch', ...target, `--type=${type}`, '-p', json])
}
