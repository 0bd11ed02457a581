// Finds the addresses in one value: URLs, connection strings, `host:port`, and names alone.

import { serviceSuffix } from '../../api/networking/service-host'
import { isPort } from '../../std/ports'
import { meaningOf } from './keys'

export interface Address {
  readonly host: string
  /** Undefined if the value has none. */
  readonly port: number | undefined
  /** The URL's scheme in lower case, such as `postgresql+asyncpg`. Empty if there is no URL. */
  readonly scheme: string
  /** Whether the text is an address even if no Service has that name. `redis:7` may be an image. */
  readonly isCertain: boolean
  /** Whether the value lists other hosts, any of which may serve the program. */
  readonly hasAlternatives: boolean
}

const url = /\b([a-z][a-z0-9+]{0,30}):\/\/\/?([^\s"'`<>]*)/gi
/** Matches the user and the password, up to the last `@`, since passwords are often not escaped. */
const userInfo = /^(?:[^/:@]*:(?!\d+[/,;?]).*|[^/@]*)@/
const hostAndPort = /^([a-z0-9][a-z0-9.-]{0,252})(?::(\d{1,5}))?$/i
/** Matches `host:port` in longer text, such as `user:password@tcp(db:3306)/shop`. */
const embedded = /(?<![\w./$%{}:-])([a-z][a-z0-9.-]{0,252}):(\d{2,5})(?![\w.@:-])/gi
/** Matches the host in `Host=db;Port=5432`, `Server=tcp:db,1433` and `connect(host='db')`. */
const hostField =
  /(?:^|[\s;:(,])(?:host|server|data source)\s?=\s?["']?(?:tcp:)?([a-z][a-z0-9.-]{0,252})(?:[,:](\d{2,5}))?(?![\w.([-])/i
const portField = /[\s;,]port\s?=\s?(\d{2,5})/i
/** Schemes whose first part is a path or a bucket, and not a host. */
const pathSchemes = /^(classpath|file|gs|s3a?|sqlite.*|unix)$/

export function addressesIn(key: string, text: string): readonly Address[] {
  const value = text.trim().replace(/^(["'])(.*)\1$/, '$2')
  const found = value.includes('://') ? inUrls(value) : inPlainText(key, value)
  const hasAlternatives = new Set(found.map(({ host }) => host)).size > 1 && !/[={]/.test(value)
  return found.map((address) => ({ ...address, hasAlternatives }))
}

type Found = Omit<Address, 'hasAlternatives'>

function parse(text: string, isCertain: boolean, scheme = ''): readonly Found[] {
  const [, host, digits] = hostAndPort.exec(text) ?? []
  const port = digits === undefined ? undefined : Number(digits)
  if (!host || !isPort(port ?? 1)) return []
  return [{ host: host.toLowerCase(), port, scheme, isCertain }]
}

function inUrls(value: string): readonly Found[] {
  return value.split(/[,;](?=[a-z][a-z0-9+]{0,30}:\/\/)/i).flatMap((part) =>
    [...part.matchAll(url)].flatMap(([, name = '', rest = '']) => {
      const scheme = name.toLowerCase()
      if (pathSchemes.test(scheme)) return []
      const [hosts = ''] = rest.replace(userInfo, '').split(/[/?#;)}\]\\]/, 1)
      // A port that the program takes from a variable is unknown, and not the scheme's default.
      return hosts
        .split(',')
        .flatMap((host) =>
          /:[$%{]/.test(host) ? parse(host.split(':')[0]!, false) : parse(host, true, scheme),
        )
    }),
  )
}

function inPlainText(key: string, value: string): readonly Found[] {
  const [, host, port = portField.exec(value)?.[1]] = hostField.exec(value) ?? []
  // In source code, `host=db` is a variable.
  const isCode = /[()]/.test(value)
  if (host) return parse(port ? `${host}:${port}` : host, !isCode)
  const { isHost } = meaningOf(key)
  const items = value.split(/["']?\s?,\s?["']?/).map((item) => item.split('/')[0]!)
  const listed = items.flatMap((item) => parse(item, isHost === 'yes'))
  if (listed.length === 0) {
    return [...value.matchAll(embedded)].flatMap(([address]) => parse(address, false))
  }
  return listed.filter(
    (address) => isHost !== 'no' || address.port !== undefined || serviceSuffix.test(address.host),
  )
}
