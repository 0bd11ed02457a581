import type { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import type { HttpResponse, NetworkResult } from '../../net/network'
import type { Process } from '../../shell/process'

const requestTimeout = seconds(10)
const tokenFile = '/var/run/secrets/kubernetes.io/serviceaccount/token'

/** Reads the pod's service account token. Undefined if no token is mounted. */
export function readServiceAccountToken({ files }: Process): string | undefined {
  const read = files.read(tokenFile)
  return read.ok ? read.value : undefined
}

/**
 * Sends a request to the API server, like a client-go client with `rest.InClusterConfig`. The
 * request is a GET, unless `write` provides a method and an object.
 */
export function requestApiServer(
  process: Process,
  path: string,
  write?: { readonly method: 'POST' | 'PUT'; readonly object: object },
): Future<NetworkResult<HttpResponse>> {
  const host = process.variables.get('KUBERNETES_SERVICE_HOST') ?? 'kubernetes.default.svc'
  const token = readServiceAccountToken(process)
  const headers = {
    host,
    ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
    ...(write ? { 'content-type': 'application/json' } : {}),
  }
  const body = write ? bytesOf(JSON.stringify(write.object)) : ''
  const request = { method: write?.method ?? 'GET', path, headers, body, tls: host }
  return process.computer.network.http(host, 443, request, requestTimeout)
}
