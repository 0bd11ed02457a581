// The `curl` command-line tool, for HTTP and HTTPS URLs.
import { encodeBase64 } from '../../../../../api/machinery/base64'
import { type Task, wait } from '../../../../../sim/task'
import { seconds } from '../../../../../sim/time'
import { type Bytes, bytesOf } from '../../../../files/bytes'
import type { HttpResponse } from '../../../../net/network'
import { reasonPhrases } from '../../../../net/statuses'
import type { Process } from '../../../process'
import { follow, parseUrl, type WebAddress } from '../url'
import { type Body, readBody } from './body'
import { emptyMeter, meterText } from './meter'
import { type CurlOptions, readCurlOptions } from './options'
import { type CurlFault, requestFor, transfer } from './transfer'

const hint = "curl: try 'curl --help' or 'curl --manual' for more information\n"
const redirectsMax = 50
const expandedMax = 1_000

export function* curl(process: Process): Task<number> {
  const options = readCurlOptions(process.args.slice(1))
  if (typeof options === 'string') {
    yield* process.errors.write(`curl: ${options}\n${hint}`)
    return 2
  }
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
  if (options.urls.length === 0) {
    yield* process.errors.write(`curl: (2) no URL specified\n${hint}`)
    return 2
  }
  const body = yield* readBody(process, options)
  if (typeof body === 'string') {
    yield* process.errors.write(`curl: ${body}\n`)
    return 26
  }
  const urls = options.has('globoff') ? options.urls : options.urls.flatMap(expanded)
  const outputs = options.values('output')
  let code = 0
  for (const [position, url] of urls.slice(0, expandedMax).entries()) {
    const task = new Download(process, options, url, body, outputs[position])
    code = yield* task.run()
    if (code !== 0 && options.has('fail-early')) break
  }
  return code
}

/** Expands curl's URL globs, `{a,b}` and `[1-3]`, into a list of URLs. */
function expanded(url: string): readonly string[] {
  const found = /\{([^}]*)\}|\[(\d+)-(\d+)\]/.exec(url)
  if (!found) return [url]
  const [whole, list, first, last] = found
  const count = Math.min(expandedMax, Number(last) - Number(first) + 1)
  const parts =
    list?.split(',') ?? Array.from({ length: count }, (_, i) => String(Number(first) + i))
  return parts.flatMap((part) => expanded(url.replace(whole, part)))
}

/**
 * Fetches one URL of the command line, including its retries, its redirects and the `--write-out`
 * output.
 */
class Download {
  readonly #process: Process
  readonly #options: CurlOptions
  readonly #url: string
  readonly #body: Body | undefined
  readonly #output: string | undefined
  #redirects = 0

  constructor(
    process: Process,
    options: CurlOptions,
    url: string,
    body: Body | undefined,
    output: string | undefined,
  ) {
    this.#process = process
    this.#options = options
    this.#url = url
    this.#body = body
    this.#output = output
  }

  *run(): Task<number> {
    const retries = Number(this.#options.value('retry') ?? 0)
    for (let left = retries, pause = 1; ; left--, pause *= 2) {
      const result = yield* this.#attempt()
      if (typeof result === 'number') return result
      const isPassing =
        result.code === 28 ||
        this.#options.has('retry-all-errors') ||
        (result.isRefused === true && this.#options.has('retry-connrefused'))
      if (left <= 0 || !isPassing) {
        yield* this.#complain(result)
        yield* this.#writeOut(undefined, undefined, result)
        return result.code
      }
      const delay = Number(this.#options.value('retry-delay') ?? pause)
      if (!this.#isSilent) {
        const what = result.isRefused ? 'connection refused' : 'timeout'
        yield* this.#process.errors.write(
          `Warning: Problem : ${what}. Will retry in ${delay} seconds. ${left} retries left.\n`,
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
    const isShown =
      terminal !== undefined && this.#output === undefined && !this.#options.has('remote-name')
    return !this.#isSilent && !this.#options.has('no-progress-meter') && !isShown
  }

  *#complain({ code, text }: CurlFault): Task<void> {
    if (this.#isSilent && !this.#options.has('show-error')) return
    yield* this.#process.errors.write(`curl: (${code}) ${text}\n`)
  }

  *#attempt(): Task<number | CurlFault> {
    const options = this.#options
    const began = this.#process.computer.now()
    let address = parseUrl(this.#url)
    if (!address) return { code: 3, text: 'URL rejected: No host part in the URL' }
    if (options.has('get') && this.#body) {
      const sign = address.path.includes('?') ? '&' : '?'
      address = { ...address, path: `${address.path}${sign}${this.#body.bytes}` }
    }
    let method = this.#method()
    let body = options.has('get') ? undefined : this.#body
    for (;;) {
      if (!/^https?$/.test(address.scheme)) {
        return { code: 1, text: `Protocol "${address.scheme}" not supported` }
      }
      const request = requestFor(
        options,
        address,
        method,
        this.#headers(address, body),
        body?.bytes ?? '',
      )
      const result = yield* transfer(this.#process, options, address, request)
      if ('code' in result) {
        if (this.#hasMeter) yield* this.#process.errors.write(`${emptyMeter}\n`)
        return result
      }
      const { answer } = result
      yield* this.#tellHead(answer, address)
      const location = headerOf(answer, 'location')
      if (options.has('location') && location && answer.status >= 300 && answer.status < 400) {
        if (++this.#redirects > Number(options.value('max-redirs') ?? redirectsMax)) {
          return { code: 47, text: `Maximum (${redirectsMax}) redirects followed` }
        }
        if (options.has('include') || options.has('head'))
          yield* this.#write(headText(answer, address))
        const next = parseUrl(follow(address, location))
        if (!next) return { code: 3, text: 'URL rejected: No host part in the URL' }
        if (options.has('verbose')) {
          yield* this.#process.errors.write(`* Issue another request to this URL: '${next.text}'\n`)
        }
        const becomesGet = method === 'POST' && answer.status <= 303 && !options.value('request')
        if (becomesGet) method = 'GET'
        if (becomesGet || answer.status === 303) body = undefined
        address = next
        continue
      }
      return yield* this.#finish(answer, address, result.address, began)
    }
  }

  #method(): string {
    const options = this.#options
    const usual = options.value('upload-file') !== undefined ? 'PUT' : this.#body ? 'POST' : 'GET'
    if (options.value('request')) return options.value('request') as string
    if (options.has('head')) return 'HEAD'
    return options.has('get') ? 'GET' : usual
  }

  #headers(address: WebAddress, body: Body | undefined): { readonly [name: string]: string } {
    const options = this.#options
    const user = options.value('user') ?? address.user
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

  *#tellHead(answer: HttpResponse, address: WebAddress): Task<void> {
    const head = headText(answer, address)
    const dump = this.#options.value('dump-header')
    if (dump === '-') yield* this.#process.write(head)
    else if (dump) this.#process.files.write(dump, head)
    if (!this.#options.has('verbose')) return
    const lines = head.replace(/[^\n]*\n/g, (line) => `< ${line}`)
    yield* this.#process.errors.write(lines)
  }

  *#finish(
    answer: HttpResponse,
    address: WebAddress,
    remote: string,
    began: number,
  ): Task<number | CurlFault> {
    const options = this.#options
    const isHead = options.has('head')
    const failed = answer.status >= 400 && (options.has('fail') || options.has('fail-with-body'))
    const shown = isHead || (failed && !options.has('fail-with-body')) ? '' : answer.body
    const took = (this.#process.computer.now() - began) / 1_000_000
    if (this.#hasMeter) {
      const sent = this.#body?.bytes.length ?? 0
      yield* this.#process.errors.write(meterText(shown.length, sent, took))
    }
    const head = options.has('include') || isHead ? headText(answer, address) : ''
    const written = yield* this.#write(head + shown, address)
    if (written) return written
    if (options.has('verbose')) {
      yield* this.#process.errors.write(`* Connection #0 to host ${address.host} left intact\n`)
    }
    const fault = { code: 22, text: `The requested URL returned error: ${answer.status}` }
    if (failed) yield* this.#complain(fault)
    yield* this.#writeOut(answer, { address, remote, took }, failed ? fault : undefined)
    return failed ? 22 : 0
  }

  /**
   * Writes to standard output, or to the file selected by `-o` or `-O`. Returns the error, or
   * undefined on success.
   */
  *#write(bytes: Bytes, address?: WebAddress): Task<CurlFault | undefined> {
    const options = this.#options
    const remote = options.has('remote-name') || options.has('remote-name-all')
    const name = remote ? address?.path.split('?')[0]?.split('/').at(-1) : undefined
    if (remote && !name && address) {
      return { code: 23, text: 'Failed writing received data to disk/application' }
    }
    const path = this.#output ?? name
    if (path === undefined || path === '-') {
      yield* this.#process.write(bytes)
      return undefined
    }
    const { files } = this.#process
    const folder = options.value('output-dir')
    const target = folder ? `${folder}/${path}` : path
    if (options.has('create-dirs')) {
      const parts = target.split('/').slice(0, -1)
      for (const i of parts.keys()) files.makeDirectory(parts.slice(0, i + 1).join('/') || '/')
    }
    if (files.write(target, bytes).ok) return undefined
    return { code: 23, text: 'Failure writing output to destination' }
  }

  *#writeOut(
    answer: HttpResponse | undefined,
    about: { address: WebAddress; remote: string; took: number } | undefined,
    fault: CurlFault | undefined,
  ): Task<void> {
    const format = this.#options.value('write-out')
    if (format === undefined) return
    const took = (about?.took ?? 0).toFixed(6)
    const values: { readonly [name: string]: string | number } = {
      http_code: String(answer?.status ?? 0).padStart(3, '0'),
      response_code: String(answer?.status ?? 0).padStart(3, '0'),
      content_type: answer ? (headerOf(answer, 'content-type') ?? '') : '',
      exitcode: fault?.code ?? 0,
      errormsg: fault?.text ?? '',
      http_version: about?.address.scheme === 'https' ? '2' : '1.1',
      local_ip: this.#process.computer.network.address,
      method: this.#method(),
      num_connects: 1,
      num_redirects: this.#redirects,
      redirect_url:
        about && answer ? follow(about.address, headerOf(answer, 'location') ?? '') : '',
      remote_ip: about?.remote ?? '',
      remote_port: about?.address.port ?? 0,
      scheme: about?.address.scheme ?? 'http',
      size_download: this.#options.has('head') ? 0 : (answer?.body.length ?? 0),
      size_upload: this.#body?.bytes.length ?? 0,
      speed_download: 0,
      ssl_verify_result: 0,
      time_appconnect: about?.address.scheme === 'https' ? took : '0.000000',
      time_connect: took,
      time_namelookup: took,
      time_pretransfer: took,
      time_redirect: '0.000000',
      time_starttransfer: took,
      time_total: took,
      url: this.#url,
      url_effective: about?.address.text ?? this.#url,
    }
    const text = format
      .replace(/\\([nrt\\])/g, (_, sign: string) => ({ n: '\n', r: '\r', t: '\t' })[sign] ?? sign)
      .replace(/%\{(\w+)\}|%%/g, (whole, name: string) =>
        whole === '%%' ? '%' : String(values[name] ?? ''),
      )
    yield* this.#process.print(text)
  }
}

function headerOf({ headers = {} }: HttpResponse, name: string): string | undefined {
  return Object.entries(headers).find(([other]) => other.toLowerCase() === name)?.[1]
}

function headText({ status, headers = {} }: HttpResponse, { scheme }: WebAddress): string {
  const isNew = scheme === 'https'
  const first = isNew ? `HTTP/2 ${status} ` : `HTTP/1.1 ${status} ${reasonPhrases[status] ?? ''}`
  const lines = Object.entries(headers).map(([name, value]) => {
    return `${isNew ? name.toLowerCase() : name}: ${value}\r\n`
  })
  return bytesOf(`${first}\r\n${lines.join('')}\r\n`)
}
