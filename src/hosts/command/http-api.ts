import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import type { LabChannel } from '#engine/lab/lab'
import {
  BodyTooLargeError,
  isStream,
  MalformedPathError,
  parseRequestUrl,
  readBody,
  toApiRequest,
} from './http-request'
import { handleLab } from './lab-routes'
import { rejectionReason } from './loopback'
import { sendApiResponse, sendStatus } from './respond'
import { applySandbox } from './sandbox'
import { sendStream } from './stream'
import { handleUpgrade } from './upgrade'

/**
 * A cluster that is served to external clients. It runs either in this process or in a browser tab.
 */
export type ServedCluster = LabChannel & {
  readonly transport: Transport
  /** The cluster's wall clock, for the Date header. Undefined for a cluster in a tab. */
  readonly clockMs?: number
}

/**
 * Sends the cluster's response to the client. Status 0 means that the cluster didn't respond, and
 * is sent as 504.
 */
function respond(response: ServerResponse, request: ApiRequest, api: ApiResponse): void {
  if (api.status !== 0) {
    sendApiResponse(response, request, api)
    return
  }
  const { message = 'no answer' } = api.body as { message?: string }
  sendStatus(response, 504, 'Timeout', message)
}

async function handle(
  cluster: ServedCluster,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const rejection = rejectionReason(request)
  if (rejection) {
    sendStatus(response, 403, 'Forbidden', rejection)
    return
  }
  const url = parseRequestUrl(request)
  const body = await readBody(request)
  if (url.pathname.startsWith('/lab/')) {
    await handleLab(cluster, request.method ?? 'GET', url, body.toString('utf8'), response)
    return
  }
  if (cluster.clockMs) response.setHeader('date', new Date(cluster.clockMs).toUTCString())
  const apiRequest = toApiRequest(request, url, body)
  if (!apiRequest) {
    sendStatus(response, 405, 'MethodNotAllowed', `${request.method} is not a method of this API`)
  } else if (isStream(apiRequest)) {
    sendStream(cluster.transport, apiRequest, response, (errorResponse) =>
      respond(response, apiRequest, errorResponse),
    )
  } else respond(response, apiRequest, await cluster.transport.send(apiRequest))
}

/**
 * Handles one HTTP request for a cluster. Never throws: an error becomes a `Status` response, or
 * closes the connection if the headers are already sent.
 */
export function handleClusterRequest(
  cluster: ServedCluster,
  request: IncomingMessage,
  response: ServerResponse,
): void {
  applySandbox(response)
  handle(cluster, request, response)
    .catch((error: unknown) => sendError(response, error))
    .catch(() => response.destroy())
}

function sendError(response: ServerResponse, error: unknown): void {
  if (response.headersSent) {
    response.destroy()
    return
  }
  // Drop the headers set so far, because an invalid header from a pod may have caused the error.
  for (const name of response.getHeaderNames()) response.removeHeader(name)
  applySandbox(response)
  if (error instanceof BodyTooLargeError) {
    const text = `Request entity too large: ${error.message}`
    sendStatus(response, 413, 'RequestEntityTooLarge', text)
  } else if (error instanceof MalformedPathError) {
    sendStatus(response, 400, 'BadRequest', error.message)
  } else {
    const text = error instanceof Error ? error.message : String(error)
    sendStatus(response, 500, 'InternalError', text)
  }
}

/**
 * Creates a plain HTTP server for the cluster's Kubernetes API and lab channel. It accepts only
 * requests addressed to loopback.
 */
export function createHttpApi(cluster: ServedCluster): Server {
  const server = createServer((request, response) =>
    handleClusterRequest(cluster, request, response),
  )
  server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) =>
    handleUpgrade(server, cluster.transport, { request, socket, head }),
  )
  return server
}
