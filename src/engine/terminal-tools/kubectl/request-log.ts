// The log of API requests for `-v=6` and above: client-go's `debuggingRoundTripper` and `logBody`.
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { Task } from '../../sim/task'
import { millis } from '../../sim/time'
import { bytesOf } from '../../std/bytes'
import { encodeUrlPart } from '../../std/url-query'
import { reasonPhrases } from '../../userland/net/statuses'
import type { Output } from '../../userland/shell/streams'
import { type Environment, type ServerAddress, type ServerHandle, userAgent } from './environment'
import { klogHeader } from './writing/log'

/** The verbosity from which each part is logged. */
export const verbosity = { urls: 6, requestHeaders: 7, bodies: 8, curlCommands: 9 }
/** The number of a body's characters that each verbosity logs. Higher ones log all. */
const bodyLengthsMax: { readonly [level: number]: number } = { 8: 1024, 9: 10_240 }

/** klog's format for a value with several lines. */
const multiLine = (lines: readonly string[]) =>
  `<\n${lines.map((line) => `\t${line}\n`).join('')} >`

/**
 * Returns an environment whose API requests are logged to stderr. Responses arrive in callbacks,
 * which can't write, so their lines wait for the next write or `flushLog`.
 */
export function withRequestLog(env: Environment, level: number): Environment {
  let pending = ''
  const log = (source: string, text: string) => {
    pending += `${klogHeader(env, 'I', source)} ${text}\n`
  }
  function* flushLog(): Task<void> {
    const text = pending
    pending = ''
    if (text !== '') yield* env.errors.write(bytesOf(text))
  }
  const afterLog = (output: Output): Output => ({
    *write(bytes) {
      yield* flushLog()
      return yield* output.write(bytes)
    },
  })
  /** Logs a request, and returns the function that logs its response. */
  const begin = (address: ServerAddress, request: ApiRequest) => {
    const startedAt = env.now()
    const target = `verb="${request.method}" url="${urlOf(address, request)}"`
    if (level >= verbosity.bodies) log('type.go:213', formatBody('Request', request.body, level))
    const line = formatRequest(address, request, level)
    if (line) log('round_trippers.go:527', line)
    return ({ status, body, headers }: ApiResponse) => {
      const hasTarget = level === verbosity.urls || level >= verbosity.curlCommands
      const type = typeof body === 'string' ? 'text/plain' : 'application/json'
      const fields = [
        ...(hasTarget ? [target] : []),
        `status="${status ? `${status} ${reasonPhrases[status] ?? ''}`.trim() : ''}"`,
        ...(level >= verbosity.bodies && status
          ? [`headers=${multiLine(headerLines({ 'Content-Type': type, ...headers }))}`]
          : []),
        `milliseconds=${Math.floor((env.now() - startedAt) / millis(1))}`,
      ]
      log('round_trippers.go:632', `"Response" ${fields.join(' ')}`)
      if (level >= verbosity.bodies && status && body !== undefined) {
        log('type.go:213', formatBody('Response', body, level))
      }
    }
  }
  return {
    ...env,
    output: afterLog(env.output),
    errors: afterLog(env.errors),
    flushLog,
    dial: (address) => observe(env.dial(address), (request) => begin(address, request)),
  }
}

/** Calls `onRequest` for each request, and its result with the response or the stream's start. */
function observe(
  server: ServerHandle,
  onRequest: (request: ApiRequest) => (response: ApiResponse) => void,
): ServerHandle {
  const begin = (request: ApiRequest) => {
    let onResponse: ReturnType<typeof onRequest> | undefined = onRequest(request)
    return (response: ApiResponse) => {
      onResponse?.(response)
      onResponse = undefined
    }
  }
  return {
    send<T>(request: ApiRequest) {
      const onResponse = begin(request)
      const response = server.send<T>(request)
      response.onDone(onResponse)
      return response
    },
    watch(request, sink) {
      const onResponse = begin(request)
      return server.watch(request, {
        ...sink,
        onOpen: () => {
          onResponse({ status: 200, body: undefined })
          sink.onOpen?.()
        },
        onClose: (end) => {
          onResponse(end)
          sink.onClose(end)
        },
      })
    },
    connect(request, onFrame) {
      const onResponse = begin(request)
      return server.connect(request, (frame) => {
        onResponse(frame.type === 'done' ? frame.response : { status: 101, body: undefined })
        onFrame(frame)
      })
    },
  }
}

/** Go's `url.Values.Encode` sorts the parameters by name. */
function urlOf({ url }: ServerAddress, { path, query = {}, command = [] }: ApiRequest): string {
  const pairs = [...command.map((word) => ['command', word]), ...Object.entries(query)]
  const search = pairs
    .toSorted(([a = ''], [b = '']) => (a < b ? -1 : a > b ? 1 : 0))
    .map((pair) => pair.map((part) => encodeUrlPart(part).replaceAll('%20', '+')).join('='))
  return `${url.replace(/\/$/, '')}${path}${search.length > 0 ? '?' : ''}${search.join('&')}`
}

const headerLines = (headers: { readonly [name: string]: string | undefined }) =>
  Object.entries(headers)
    .flatMap(([name, value]) => (value ? [`${name}: ${value}`] : []))
    .toSorted()

/** Undefined if the verbosity logs only responses. */
function formatRequest(
  address: ServerAddress,
  request: ApiRequest,
  level: number,
): string | undefined {
  if (level < verbosity.requestHeaders) return undefined
  const { method, accept, body, contentType, impersonate } = request
  const url = urlOf(address, request)
  const headers = headerLines({
    Accept: accept ?? 'application/json',
    Authorization: address.token && 'Bearer <masked>',
    'Content-Type': body === undefined ? undefined : (contentType ?? 'application/json'),
    'Impersonate-User': impersonate?.user,
    'Impersonate-Group': impersonate?.groups?.join(', '),
    'User-Agent': userAgent,
  })
  if (level < verbosity.curlCommands) {
    return `"Request" verb="${method}" url="${url}" headers=${multiLine(headers)}`
  }
  const options = headers.map((header) => ` -H "${header}"`).join('')
  return `"Request" curlCommand=${multiLine([`curl -v -X${method} ${options} '${url}'`])}`
}

function formatBody(side: 'Request' | 'Response', body: unknown, level: number): string {
  const text = typeof body === 'string' ? body : (JSON.stringify(body) ?? '')
  if (text === '') return `"${side} Body" body=""`
  const excess = text.length - (bodyLengthsMax[level] ?? text.length)
  const shown = excess > 0 ? `${text.slice(0, -excess)} [truncated ${excess} chars]` : text
  return `"${side} Body" body=${multiLine(shown.trimEnd().split('\n'))}`
}
