// Chooses the proxy for an API server as kubectl does: by the rules of Go's `ProxyFromEnvironment`.
import { BlockList, isIP } from 'node:net'
import type { ClusterEntry } from './context'

type Environment = { readonly [name: string]: string | undefined }

/** The hosts that are never reached through the environment's proxy. */
const loopback = ['127.0.0.0/8', '::1/128']

/**
 * Returns the cluster's `proxy-url`, or else the proxy in `HTTPS_PROXY` or `HTTP_PROXY` unless
 * `NO_PROXY` excludes the server. Undefined for a direct connection.
 */
export function proxyOf(cluster: ClusterEntry, env: Environment = process.env): URL | undefined {
  if (cluster['proxy-url']) return parseProxy(cluster['proxy-url'], 'proxy-url')
  const read = (name: string) => env[name] || env[name.toLowerCase()] || ''
  const server = new URL(cluster.server)
  const isTls = server.protocol === 'https:'
  const variable = isTls ? 'HTTPS_PROXY' : 'HTTP_PROXY'
  const host = server.hostname.replace(/^\[|\]$/g, '')
  const port = server.port || (isTls ? '443' : '80')
  const exclusions = [...loopback, ...read('NO_PROXY').toLowerCase().split(',')]
  if (!read(variable) || host === 'localhost') return undefined
  if (exclusions.some((entry) => excludes(entry.trim(), host, port))) return undefined
  return parseProxy(read(variable), variable)
}

function parseProxy(text: string, source: string): URL {
  const url = text.includes('://') ? text : `http://${text}`
  if (/^(https?|socks5h?):/i.test(url) && URL.canParse(url)) {
    // Go lets a SOCKS proxy resolve the server's name under both schemes.
    return new URL(url.replace(/^socks5:/i, 'socks5h:'))
  }
  // The message doesn't quote the value, because it may contain a password.
  throw new Error(`${source} must be a URL such as http://HOST:3128 or socks5://HOST:1080`)
}

/** Whether an entry of `NO_PROXY` matches: `*`, a CIDR range, or an address or domain with an optional port. */
function excludes(entry: string, host: string, port: string): boolean {
  if (entry === '*') return true
  const [, network, prefix] = /^(.+)\/(\d+)$/.exec(entry) ?? []
  if (network) return isInSubnet(host, network, Number(prefix))
  const [, name = entry, entryPort = port] =
    /^\[(.+)\]:(\d+)$/.exec(entry) ?? /^([^:]+):(\d+)$/.exec(entry) ?? []
  if (name === '' || entryPort !== port) return false
  if (isIP(name)) return isInSubnet(host, name, addressBits(name))
  if (isIP(host)) return false
  // With a leading `.` or `*.`, a domain matches only its subdomains.
  const suffix = name.replace(/^\*\./, '.')
  return suffix.startsWith('.') ? host.endsWith(suffix) : `.${host}`.endsWith(`.${suffix}`)
}

const addressBits = (address: string): number => (isIP(address) === 6 ? 128 : 32)

function isInSubnet(host: string, network: string, prefix: number): boolean {
  if (!isIP(host) || isIP(host) !== isIP(network) || prefix > addressBits(network)) return false
  const family = isIP(host) === 6 ? 'ipv6' : 'ipv4'
  const subnet = new BlockList()
  subnet.addSubnet(network, prefix, family)
  return subnet.check(host, family)
}
