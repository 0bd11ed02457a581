// What nginx knows about a request's client, and the `X-Forwarded-*` headers that pass it on:
// nginx's `real_ip` module and ingress-nginx's `lua_ingress.lua`.
import { type Cidr, parseIpv4 } from '../../../std/ipv4'
import type { HttpRequest } from '../../../userland/net/network'
import { isTrue, parseRanges, type StringMap, splitList } from './annotation-reader'

/** A request as it arrived at one of nginx's ports. */
export interface IncomingRequest {
  readonly request: HttpRequest
  readonly from: string
  readonly isSecure: boolean
}

/** A request with its client's properties, which a trusted proxy in front of nginx may have set. */
export interface NginxRequest extends IncomingRequest {
  /** nginx's `$remote_addr`. */
  readonly client: string
  readonly scheme: string
  /** The host and port that the client requested. */
  readonly authority: string
  readonly port: string
  /** The value of `X-Forwarded-For` for the endpoint. */
  readonly forwardedFor: string
}

export function isInRanges(ranges: readonly Cidr[], ip: string): boolean {
  const address = parseIpv4(ip) ?? 0
  return ranges.some(({ first, size }) => address >= first && address < first + size)
}

/** Adds the client's properties. `options` is the data of the controller's ConfigMap. */
export function withClient(connection: IncomingRequest, options: StringMap): NginxRequest {
  const { request, from, isSecure } = connection
  const usesHeaders = isTrue(options['use-forwarded-headers'])
  const trusted = usesHeaders ? request.headers : {}
  const proxies = splitList(request.headers['x-forwarded-for'] ?? '')
  const client =
    usesHeaders || isTrue(options['enable-real-ip']) ? realIp([...proxies, from], options) : from
  const isFull = usesHeaders && isTrue(options['compute-full-forwarded-for'])
  return {
    ...connection,
    client,
    scheme: trusted['x-forwarded-proto'] ?? (isSecure ? 'https' : 'http'),
    authority: trusted['x-forwarded-host']?.split(',')[0] ?? request.headers.host ?? '',
    port: trusted['x-forwarded-port'] ?? (isSecure ? '443' : '80'),
    forwardedFor: isFull ? [...proxies, from].join(', ') : client,
  }
}

/** Returns the last address of a chain that isn't a trusted proxy, or else the first one. */
function realIp(chain: readonly string[], options: StringMap): string {
  const trusted = parseRanges(options['proxy-real-ip-cidr'] ?? '0.0.0.0/0') ?? []
  const isClient = (address: string, index: number) =>
    !isInRanges(trusted, address) || parseIpv4(chain[index - 1] ?? '') === undefined
  return chain.findLast(isClient) as string
}

/** Returns the headers with which nginx describes the client to an endpoint. */
export function forwardedHeaders(incoming: NginxRequest): StringMap {
  const { request, client, scheme, authority, port, forwardedFor } = incoming
  const { 'x-forwarded-for': originalFor, 'x-forwarded-host': originalHost } = request.headers
  return {
    'x-real-ip': client,
    'x-forwarded-for': forwardedFor,
    'x-forwarded-host': authority,
    'x-forwarded-port': port,
    'x-forwarded-proto': scheme,
    'x-forwarded-scheme': scheme,
    'x-scheme': scheme,
    ...(originalFor ? { 'x-original-forwarded-for': originalFor } : {}),
    ...(originalHost ? { 'x-original-forwarded-host': originalHost } : {}),
  }
}
