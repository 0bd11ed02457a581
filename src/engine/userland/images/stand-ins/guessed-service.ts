// The ports and responses that stand in for those that an image's description doesn't cover.

import { isPort } from '../../../std/ports'
import type { HttpRequest, HttpResponse, PortService } from '../../net/network'
import type { Computer } from '../../shell/process'
import { serverCertificate } from '../servers/certificate'
import { recordPlaceholder } from '../servers/gaps'
import { textResponse } from '../servers/http'
import { respondAsExtension } from './guessed-extension'
import { standInResponse } from './stand-in-page'

/** Matches an argument that names a local port, such as `--port=8080` or `--listen=:8080`. */
const portArgument =
  /^(?:--?(?:(?:http|listen|server)[-.])?port=|(?:[^=]*=)?(?:0\.0\.0\.0)?:)(\d+)$/

/** The key of the user-described program in an image's `programs`. */
export const describedProgramName = 'user-described'

/** Returns the ports that the pod declares or probes, and those that a program's arguments name. */
export function guessedPorts({ declared }: Computer, args: readonly string[]): readonly number[] {
  const named = args.map((arg) => Number(portArgument.exec(arg)?.[1] ?? 0))
  const ports = new Set([...(declared?.ports ?? []), ...named])
  return [...ports].filter(isPort)
}

export function guessedResponse(
  computer: Computer,
  port: number,
  request: HttpRequest,
): HttpResponse {
  const { declared, hostname } = computer
  const image = declared?.image ?? 'a program'
  // Scripts that wait for a Spring Boot server search this response for `UP`.
  const health = request.path.includes('/actuator/health') ? '{"status":"UP"}\n' : ''
  const plain = textResponse(
    `${health}${image}\n${hostname}, port ${port}\nsimulated as a generic server\n`,
  )
  return (
    respondAsExtension(request, image, computer) ??
    withGuessedTls(computer, request, standInResponse(computer, request, { plain }))
  )
}

/** Adds a self-signed certificate if the client expects TLS, which the real server may offer. */
export function withGuessedTls(
  { hostname }: Computer,
  { tls }: HttpRequest,
  response: HttpResponse,
): HttpResponse {
  if (tls === undefined || response.certificate) return response
  return { ...response, certificate: serverCertificate('', hostname) }
}

/** Returns a stand-in's 500. `reason` starts in lower case, and has no full stop. */
export function failureResponse(
  computer: Computer,
  request: HttpRequest,
  reason: string,
): HttpResponse {
  const plain = textResponse(`kubarium: ${reason}\n`, 500)
  const note = `${reason.charAt(0).toUpperCase()}${reason.slice(1)}.`
  return withGuessedTls(computer, request, standInResponse(computer, request, { plain, note }))
}

/** Returns the empty reply to a message in a protocol other than HTTP. */
export function placeholderReply(computer: Computer): string {
  recordPlaceholder(computer)
  return ''
}

/** Creates handlers that accept every request and every message. */
export function guessedService(computer: Computer, port: number): PortService {
  return {
    name: 'server',
    http: (request) => guessedResponse(computer, port, request),
    onMessage: () => placeholderReply(computer),
  }
}
