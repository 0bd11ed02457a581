// The login that pull Secrets offer for the private image.
import { decodeBase64 } from '../../std/base64'
import { parseJson } from '../../std/json'
import { type Fields, isPlainObject } from '../../std/plain-object'
import type { Secret } from '../generated/core-v1'
import { type Login, PRIVATE_REPOSITORY } from './private-image'

const VALID_LOGIN = 'student:secret'

const fieldsOf = (value: unknown): Fields => (isPlainObject(value) ? value : {})

/** Returns a Secret's entries by server. The kubelet ignores Secrets of other types. */
function entriesOf({ type, data = {} }: Secret): Fields {
  const read = (key: string) => {
    const parsed = parseJson(decodeBase64(data[key] ?? ''))
    return fieldsOf(parsed.ok && parsed.value)
  }
  if (type === 'kubernetes.io/dockercfg') return read('.dockercfg')
  return type === 'kubernetes.io/dockerconfigjson' ? fieldsOf(read('.dockerconfigjson').auths) : {}
}

/** Normalizes a server's name as the kubelet's `BasicDockerKeyring.Add` does. */
const keyOf = (server: string): string =>
  server
    .replace(/^https?:\/\//, '')
    .replace(/^([^/]*)\/v[12]\//, '$1/')
    .replace(/^([^/]*)\/$/, '$1')

/** A URL's host can have no wildcard but `*`, so the engine starts without `std/regex`. */
function matchesLabel(glob: string, label: string): boolean {
  const [first = '', ...others] = glob.split('*')
  const last = others.pop()
  if (last === undefined) return glob === label
  let end = first.length
  for (const part of others) {
    const at = label.indexOf(part, end)
    if (at < 0) return false
    end = at + part.length
  }
  return label.startsWith(first) && label.slice(end).endsWith(last)
}

/** The kubelet's `URLsMatch`: each label of the host is a glob, and the path is a prefix. */
function matchesImage(key: string): boolean {
  const [host = ''] = key.split('/')
  const globs = host.split('.')
  return (
    globs.length === 2 &&
    ['docker', 'io'].every((label, index) => matchesLabel(globs[index]!, label)) &&
    `/${PRIVATE_REPOSITORY}`.startsWith(key.slice(host.length))
  )
}

/**
 * The kubelet tries every entry that matches the image, so one valid login is enough. Only if none
 * matches does it try those for `index.docker.io`.
 */
export function loginIn(secrets: readonly Secret[]): Login {
  const entries = secrets.flatMap((secret) => Object.entries(entriesOf(secret)))
  const matching = entries.filter(([server]) => matchesImage(keyOf(server)))
  const defaults = entries.filter(([server]) => keyOf(server) === 'index.docker.io')
  const logins = (matching.length > 0 ? matching : defaults).map(([, entry]) => {
    const { auth, username, password } = fieldsOf(entry)
    return typeof auth === 'string' && auth ? decodeBase64(auth) : `${username}:${password}`
  })
  if (logins.length === 0) return 'none'
  return logins.includes(VALID_LOGIN) ? 'valid' : 'wrong'
}
