// The `curl` command-line tool, for HTTP and HTTPS URLs.

import { type Task, wait } from '../../../../../sim/task'
import { seconds } from '../../../../../sim/time'
import { encodeBase64 } from '../../../../../std/base64'
import { type Bytes, bytesOf } from '../../../../../std/bytes'
import { type HttpResponse, headerOf } from '../../../../net/network'
import { reasonPhrases } from '../../../../net/statuses'
import { type ParsedUrl, parseUrl, resolveRedirect } from '../../../../net/url'
import { reportGap, reportUnsimulated, unknownGap } from '../../../options'
import type { Process } from '../../../process'
import { noteMissingHost } from '../addresses'
import { type CurlBody, readBody } from './body'
import { emptyMeter, formatProgressMeter } from './meter'
import { type CurlOptions, parseCurlOptions } from './options'
import type { CurlError, Transfer } from './result'
import { buildRequest, type CurlSession, transfer } from './transfer'

const helpHint = "curl: try 'curl --help' or 'curl --manual' for more information\n"
const redirectsMax = 50
const globUrlsMax = 1_000

export function* curl(process: Process): Task<number> {
  const options = parseCurlOptions(process.args.slice(1))
  if (typeof options === 'string') {
    yield* process.errors.write(`curl: ${options}\n${helpHint}`)
    const [, unknown] = /^option (.+): is unknown$/.exec(options) ?? []
    if (unknown) yield* reportGap(process, unknownGap('option', unknown))
    return 2
  }
  yield* reportUnsimulated(process, options.unsimulated)
  if (options.has('version')) {
    yield* process.print(
      'curl 8.14.1 (x86_64-pc-linux-gnu) libcurl/8.14.1 OpenSSL/3.5.1 zlib/1.3.1\nRelease-Date: 2025-06-04\nProtocols: file http https\nFeatures: AsynchDNS HTTP2 IPv6 Largefile libz SSL\n',
    )
    return 0
  }
  if (options.has('help')) {
    yield* process.print('Usage: curl [options...] <url>\n')
    return 0
  }
  if (!parseUrl(options.urls[0] ?? '')) noteMissingHost(process)
  if (options.urls.length === 0) {
    yield* process.errors.write(`curl: (2) no URL specified\n${helpHint}`)
    return 2
  }
  const body = yield* readBody(process, options)
  if (typeof body === 'string') {
    yield* process.errors.write(`curl: ${body}\n`)
    return 26
  }
  const urls = options.has('globoff') ? options.urls : options.urls.flatMap(expandGlobs)
  const outputs = options.values('output')
  const session: CurlSession = { process, options, connections: new Map() }
  let code = 0
  for (const [position, url] of urls.slice(0, globUrlsMax).entries()) {
    const download = new Download(session, url, body, outputs[position])
    code = yield* download.run()
    if (code !== 0 && options.has('fail-early')) break
  }
  return code
}

/** Expands curl's URL globs, `{a,b}` and `[1-3]`, into a list of URLs. */
function expandGlobs(url: string): readonly string[] {
  const found = /\{([^}]*)\}|\[(\d+)-(\d+)\]/.exec(url)
  if (!found) return [url]
  const [match, list, statusLine, last] = found
  const count = Math.min(globUrlsMax, Number(last) - Number(statusLine) + 1)
  const parts =
    list?.split(',') ?? Array.from({ length: count }, (_, i) => String(Number(statusLine) + i))
  return parts.flatMap((part) => expandGlobs(url.replace(match, part)))
}

/**
 * Fetches one URL of the command line, including its retries, its redirects and the `--write-out`
 * output.
 */
class Download {
  readonly #session: CurlSession
  readonly #process: Process
  readonly #options: CurlOptions
  readonly #url: string
  readonly #body: CurlBody | undefined
  readonly #output: string | undefined
  #redirects = 0
  #connects = 0
  /** When the current attempt began. */
  #startTime = 0

  constructor(
    session: CurlSession,
    url: string,
    body: CurlBody | undefined,
    output: string | undefined,
  ) {
    this.#session = session
    this.#process = session.process
    this.#options = session.options
    this.#url = url
    this.#body = body
    this.#output = output
  }

  *run(): Task<number> {
    const retries = Number(this.#options.value('retry') ?? 0)
    for (let retriesLeft = retries, backoff = 1; ; retriesLeft--, backoff *= 2) {
      const result = yield* this.#attempt()
      if (typeof result === 'number') return result
      const isRetryable =
        result.code === 28 ||
        this.#options.has('retry-all-errors') ||
        (result.isRefused === true && this.#options.has('retry-connrefused'))
      if (retriesLeft <= 0 || !isRetryable) {
        yield* this.#printError(result)
        yield* this.#writeOut(undefined, undefined, result)
        return result.code
      }
      const delay = Number(this.#options.value('retry-delay') ?? backoff)
      if (!this.#isSilent) {
        const problem = result.isRefused ? 'connection refused' : 'timeout'
        yield* this.#process.errors.write(
          `Warning: Problem : ${problem}. Will retry in ${delay} seconds. ${retriesLeft} retries left.\n`,
        )
      }
      yield* wait(this.#process.computer.sleep(seconds(delay)))
    }
  }

  get #isSilent(): boolean {
    return this.#options.has('silent')
  }

  get #hasMeter(): boolean {
    const { terminal } = this.#process
    const printsToTerminal =
      terminal !== undefined && this.#output === undefined && !this.#options.has('remote-name')
    return !this.#isSilent && !this.#options.has('no-progress-meter') && !printsToTerminal
  }

  *#printError({ code, text }: CurlError): Task<void> {
    if (this.#isSilent && !this.#options.has('show-error')) return
    yield* this.#process.errors.write(`curl: (${code}) ${text}\n`)
  }

  *#attempt(): Task<number | CurlError> {
    const options = this.#options
    this.#startTime = this.#process.computer.now()
    let url = parseUrl(this.#url)
    if (!url) return { code: 3, text: 'URL rejected: No host part in the URL' }
    if (options.has('get') && this.#body) {
      const sign = url.path.includes('?') ? '&' : '?'
      url = { ...url, path: `${url.path}${sign}${this.#body.bytes}` }
    }
    let method = this.#method()
    let body = options.has('get') ? undefined : this.#body
    for (;;) {
      if (!/^https?$/.test(url.scheme)) {
        return { code: 1, text: `Protocol "${url.scheme}" not supported` }
      }
      const request = buildRequest(
        options,
        url,
        method,
        this.#headers(url, body),
        body?.bytes ?? '',
      )
      const result = yield* transfer(this.#session, url, request)
      if ('code' in result) {
        if (this.#hasMeter) yield* this.#process.errors.write(`${emptyMeter}\n`)
        return result
      }
      const { response } = result
      if (!result.isReused) this.#connects++
      yield* this.#printHeaders(response, url)
      const location = headerOf(response, 'location')
      if (options.has('location') && location && response.status >= 300 && response.status < 400) {
        if (++this.#redirects > Number(options.value('max-redirs') ?? redirectsMax)) {
          return { code: 47, text: `Maximum (${redirectsMax}) redirects followed` }
        }
        if (options.has('include') || options.has('head'))
          yield* this.#write(formatResponseHead(response, url))
        const next = parseUrl(resolveRedirect(url, location))
        if (!next) return { code: 3, text: 'URL rejected: No host part in the URL' }
        if (options.has('verbose')) {
          yield* this.#process.errors.write(`* Issue another request to this URL: '${next.text}'\n`)
        }
        const becomesGet = method === 'POST' && response.status <= 303 && !options.value('request')
        if (becomesGet) method = 'GET'
        if (becomesGet || response.status === 303) body = undefined
        url = next
        continue
      }
      return yield* this.#finish(result, url)
    }
  }

  #method(): string {
    const options = this.#options
    const defaultMethod =
      options.value('upload-file') !== undefined ? 'PUT' : this.#body ? 'POST' : 'GET'
    if (options.value('request')) return options.value('request') as string
    if (options.has('head')) return 'HEAD'
    return options.has('get') ? 'GET' : defaultMethod
  }

  #headers(url: ParsedUrl, body: CurlBody | undefined): { readonly [name: string]: string } {
    const options = this.#options
    const user = options.value('user') ?? url.user
    const token = options.value('oauth2-bearer')
    return {
      ...(user === undefined ? {} : { authorization: `Basic ${encodeBase64(bytesOf(user))}` }),
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
      ...(options.value('cookie') ? { cookie: options.value('cookie') as string } : {}),
      ...(options.value('referer') ? { referer: options.value('referer') as string } : {}),
      ...(options.value('range') ? { range: `bytes=${options.value('range')}` } : {}),
      ...(options.has('compressed') ? { 'accept-encoding': 'deflate, gzip, br, zstd' } : {}),
      ...(body ? { 'content-length': String(body.bytes.length) } : {}),
      ...(body?.type ? { 'content-type': body.type } : {}),
      ...(body?.type === 'application/json' ? { accept: 'application/json' } : {}),
    }
  }

  *#printHeaders(response: HttpResponse, url: ParsedUrl): Task<void> {
    const head = formatResponseHead(response, url)
    const dump = this.#options.value('dump-header')
    if (dump === '-') yield* this.#process.write(head)
    else if (dump) this.#process.files.write(dump, head)
    if (!this.#options.has('verbose')) return
    const lines = head.replace(/[^\n]*\n/g, (line) => `< ${line}`)
    yield* this.#process.errors.write(lines)
  }

  *#finish(
    { response, address: remote, isKept = true }: Transfer,
    url: ParsedUrl,
  ): Task<number | CurlError> {
    const options = this.#options
    const isHead = options.has('head')
    const hasFailed =
      response.status >= 400 && (options.has('fail') || options.has('fail-with-body'))
    const output = isHead || (hasFailed && !options.has('fail-with-body')) ? '' : response.body
    const elapsed = (this.#process.computer.now() - this.#startTime) / 1_000_000
    if (this.#hasMeter) {
      const sent = this.#body?.bytes.length ?? 0
      yield* this.#process.errors.write(formatProgressMeter(output.length, sent, elapsed))
    }
    const head = options.has('include') || isHead ? formatResponseHead(response, url) : ''
    const writeError = yield* this.#write(head + output, url)
    if (writeError) return writeError
    if (options.has('verbose')) {
      const end = isKept
        ? `Connection #0 to host ${url.host} left intact`
        : 'shutting down connection #0'
      yield* this.#process.errors.write(`* ${end}\n`)
    }
    const error = { code: 22, text: `The requested URL returned error: ${response.status}` }
    if (hasFailed) yield* this.#printError(error)
    yield* this.#writeOut(response, { url, remote, elapsed }, hasFailed ? error : undefined)
    return hasFailed ? 22 : 0
  }

  /**
   * Writes curl's output to standard output, or to the file selected by `-o` or `-O`. Returns the
   * error, or undefined on success.
   */
  *#write(bytes: Bytes, url?: ParsedUrl): Task<CurlError | undefined> {
    const options = this.#options
    const remote = options.has('remote-name') || options.has('remote-name-all')
    const name = remote ? url?.path.split('?')[0]?.split('/').at(-1) : undefined
    if (remote && !name && url) {
      return { code: 23, text: 'Failed writing received data to disk/application' }
    }
    const path = this.#output ?? name
    if (path === undefined || path === '-') {
      yield* this.#process.write(bytes)
      return undefined
    }
    const { files } = this.#process
    const directory = options.value('output-dir')
    const target = directory ? `${directory}/${path}` : path
    if (options.has('create-dirs')) {
      const parts = target.split('/').slice(0, -1)
      for (const i of parts.keys()) files.makeDirectory(parts.slice(0, i + 1).join('/') || '/')
    }
    if (files.write(target, bytes).ok) return undefined
    return { code: 23, text: 'Failure writing output to destination' }
  }

  *#writeOut(
    response: HttpResponse | undefined,
    info: { url: ParsedUrl; remote: string; elapsed: number } | undefined,
    error: CurlError | undefined,
  ): Task<void> {
    const format = this.#options.value('write-out')
    if (format === undefined) return
    const elapsed = (info?.elapsed ?? 0).toFixed(6)
    const total = info?.elapsed ?? (this.#process.computer.now() - this.#startTime) / 1_000_000
    const values: { readonly [name: string]: string | number } = {
      http_code: String(response?.status ?? 0).padStart(3, '0'),
      response_code: String(response?.status ?? 0).padStart(3, '0'),
      content_type: response ? (headerOf(response, 'content-type') ?? '') : '',
      exitcode: error?.code ?? 0,
      errormsg: error?.text ?? '',
      http_version: info?.url.scheme === 'https' ? '2' : '1.1',
      local_ip: this.#process.computer.network.address,
      method: this.#method(),
      num_connects: this.#connects,
      num_redirects: this.#redirects,
      redirect_url:
        info && response ? resolveRedirect(info.url, headerOf(response, 'location') ?? '') : '',
      remote_ip: info?.remote ?? '',
      remote_port: info?.url.port ?? 0,
      scheme: info?.url.scheme ?? 'http',
      size_download: this.#options.has('head') ? 0 : (response?.body.length ?? 0),
      size_upload: this.#body?.bytes.length ?? 0,
      speed_download: 0,
      ssl_verify_result: 0,
      time_appconnect: info?.url.scheme === 'https' ? elapsed : '0.000000',
      time_connect: elapsed,
      time_namelookup: elapsed,
      time_pretransfer: elapsed,
      time_redirect: '0.000000',
      time_starttransfer: elapsed,
      time_total: total.toFixed(6),
      url: this.#url,
      url_effective: info?.url.text ?? this.#url,
    }
    const text = format
      .replace(/\\([nrt\\])/g, (_, sign: string) => ({ n: '\n', r: '\r', t: '\t' })[sign] ?? sign)
      .replace(/%\{(\w+)\}|%%/g, (match, name: string) =>
        match === '%%' ? '%' : String(values[name] ?? ''),
      )
    yield* this.#process.print(text)
  }
}

function formatResponseHead({ status, headers = {} }: HttpResponse, { scheme }: ParsedUrl): string {
  const isHttp2 = scheme === 'https'
  const statusLine = isHttp2
    ? `HTTP/2 ${status} `
    : `HTTP/1.1 ${status} ${reasonPhrases[status] ?? ''}`
  const lines = Object.entries(headers).map(([name, value]) => {
    return `${isHttp2 ? name.toLowerCase() : name}: ${value}\r\n`
  })
  return bytesOf(`${statusLine}\r\n${lines.join('')}\r\n`)
}
