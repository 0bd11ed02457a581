import { md5, sha1 } from '@noble/hashes/legacy.js'
import { sha256, sha512 } from '@noble/hashes/sha2.js'
import { decodeBase64, encodeBase64 } from '../../../../../api/machinery/base64'
import { pem } from '../../../../../api/machinery/pem'
import { type Task, wait } from '../../../../../sim/task'
import { seconds } from '../../../../../sim/time'
import { hashPassword } from '../../../../codecs/apr1'
import { formatDistinguishedName, parseCertificate, type X509 } from '../../../../codecs/x509'
import { type Bytes, textOf, toByteArray } from '../../../../files/bytes'
import type { Process } from '../../../process'
import { readAll } from '../../../streams'
import { verifyServerCertificate } from '../trust'
import {
  isIssuedBy,
  newCertificate,
  newCertificateRequest,
  parseCertificateRequest,
} from './certificate'
import { OpensslFlags } from './flags'
import { parseSubject } from './names'
import { modulusOf, newKey, parsePrivateKey, publicKey } from './rsa'
import {
  formatAltNames,
  formatCertificate,
  formatCertificateDate,
  formatCertificateRequest,
  formatHex,
} from './text'

const version = 'OpenSSL 3.5.4 30 Sep 2025 (Library: OpenSSL 3.5.4 30 Sep 2025)\n'
const defaultDays = 30
const randomBytesMax = 1_048_576

/**
 * The `openssl` program, limited to the key, request and certificate commands and the few utilities
 * that cluster administrators use.
 */
export function* openssl(process: Process): Task<number> {
  const [name = '', ...args] = process.args.slice(1)
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined
  if (command) return yield* command(new OpensslTool(process, name, new OpensslFlags(args)))
  if (name === '' || name === 'help') {
    yield* process.errors.write(`help:\n\nStandard commands\n${Object.keys(commands).join('  ')}\n`)
    return 0
  }
  yield* process.errors.write(`Invalid command '${name}'; type "help" for a list.\n`)
  return 1
}

class OpensslTool {
  readonly process: Process
  readonly name: string
  readonly flags: OpensslFlags

  constructor(process: Process, name: string, flags: OpensslFlags) {
    this.process = process
    this.name = name
    this.flags = flags
  }

  random(count: number): Bytes {
    const { computer } = this.process
    return Array.from({ length: count }, () => String.fromCharCode(computer.random(256))).join('')
  }

  *fail(text: string): Task<number> {
    yield* this.process.errors.write(`${text}\n`)
    return 1
  }

  /**
   * Reads a file, or standard input if `path` is undefined. Returns undefined after printing an
   * error if the file cannot be read.
   */
  *read(path: string | undefined, description: string): Task<string | undefined> {
    if (path === undefined) return yield* readAll(this.process.input)
    const content = this.process.files.read(path)
    if (content.ok) return content.value
    yield* this.process.errors.write(
      `Could not open file or uri for loading ${description} from ${path}\n`,
    )
    return undefined
  }

  /**
   * Writes to a file, by default the `-out` file, or to standard output if there is none. Returns
   * the exit code.
   */
  *write(text: Bytes, path = this.flags.value('out'), mode = 0o644): Task<number> {
    if (path === undefined) {
      yield* this.process.write(text)
      return 0
    }
    if (this.process.files.write(path, text, mode).ok) return 0
    return yield* this.fail(`Can't open "${path}" for writing, Permission denied`)
  }
}

type Command = (tool: OpensslTool) => Task<number>

const genrsa: Command = function* (tool) {
  const key = newKey((bound) => tool.process.computer.random(bound))
  return yield* tool.write(pem('PRIVATE KEY', key), tool.flags.value('out'), 0o600)
}

const req: Command = function* (tool) {
  const { flags, process } = tool
  if (flags.has('in')) return yield* printRequest(tool)
  const subject = parseSubject(
    flags.value('subj') ??
      readConfigSubject(tool) ??
      '/C=AU/ST=Some-State/O=Internet Widgits Pty Ltd',
  )
  if (typeof subject === 'string') return yield* tool.fail(`req: ${subject}`)
  let keyText: string | undefined
  if (flags.has('key')) keyText = yield* tool.read(flags.value('key'), 'private key')
  else {
    keyText = pem(
      'PRIVATE KEY',
      newKey((bound) => process.computer.random(bound)),
    )
    yield* process.errors.write('-----\n')
    yield* tool.write(keyText, flags.value('keyout') ?? 'privkey.pem', 0o600)
  }
  const key = parsePrivateKey(keyText ?? '')
  if (!key)
    return keyText === undefined
      ? 1
      : yield* tool.fail(`Could not read private key from ${flags.value('key')}`)
  const names =
    /subjectAltName\s*=\s*([^\n]*)/.exec(flags.value('addext') ?? '')?.[1] ??
    readConfigAltNames(tool, flags.value('config'))
  if (!flags.has('x509')) {
    return yield* tool.write(
      pem('CERTIFICATE REQUEST', newCertificateRequest(subject, publicKey(key), key, names)),
    )
  }
  const certificate = newCertificate({
    subject,
    issuer: subject,
    key: publicKey(key),
    signer: key,
    names,
    isAuthority: true,

    from: process.computer.now(),
    days: Number(flags.value('days') ?? defaultDays),
    serial: `\x11${tool.random(19)}`,
  })
  return yield* tool.write(pem('CERTIFICATE', certificate))
}

function readFileOrEmpty({ process }: OpensslTool, path: string | undefined): string {
  const content = path === undefined ? undefined : process.files.read(path)
  return content?.ok ? textOf(content.value) : ''
}

/**
 * Returns the subject from the `CN = …` and similar lines of the `-config` file, in `-subj` syntax.
 * Undefined if there are no such lines.
 */
function readConfigSubject(tool: OpensslTool): string | undefined {
  const text = readFileOrEmpty(tool, tool.flags.value('config'))
  const pairs = [...text.matchAll(/^\s*(C|ST|L|O|OU|CN)\s*=\s*(.+?)\s*$/gm)]
  return pairs.length > 0 ? pairs.map(([, key, value]) => `/${key}=${value}`).join('') : undefined
}

/**
 * Returns the subject alternative names from a config file: `subjectAltName = DNS:a`, or
 * `@alt_names` with lines such as `DNS.1 = a`. Undefined if there are none.
 */
function readConfigAltNames(tool: OpensslTool, path: string | undefined): string | undefined {
  const text = readFileOrEmpty(tool, path)
  const direct = /^\s*subjectAltName\s*=\s*(.+?)\s*$/m.exec(text)?.[1]
  if (direct === undefined || !direct.startsWith('@')) return direct
  return [...text.matchAll(/^\s*(DNS|IP)\.\d+\s*=\s*(\S+)/gm)]
    .map(([, kind, value]) => `${kind}:${value}`)
    .join(',')
}

function* printRequest(tool: OpensslTool): Task<number> {
  const { flags } = tool
  const text = yield* tool.read(flags.value('in'), 'PKCS10 certificate request')
  if (text === undefined) return 1
  const request = parseCertificateRequest(text)
  if (!request) return yield* tool.fail('Unable to load X509 request')
  if (flags.has('verify'))
    yield* tool.process.errors.write(
      `Certificate request self-signature ${request.isSigned ? 'verify OK' : 'verify failure'}\n`,
    )
  const lines = [
    flags.has('text') ? formatCertificateRequest(request.subject, modulusOf(request.key)) : '',
    flags.has('subject') ? `subject=${formatDistinguishedName(request.subject)}\n` : '',
    flags.has('noout') ? '' : text,
  ]
  return yield* tool.write(lines.join(''))
}

const x509: Command = function* (tool) {
  const { flags } = tool
  if (flags.has('req')) return yield* signRequest(tool)
  const path = flags.value('in')
  const text = yield* tool.read(path, 'certificate')
  const certificate = text === undefined ? undefined : parseCertificate(text)
  if (!certificate || text === undefined) {
    if (text !== undefined)
      yield* tool.process.errors.write(`Could not read certificate from ${path ?? '<stdin>'}\n`)
    return yield* tool.fail('Unable to load certificate')
  }
  yield* tool.write(
    formatFields(tool, certificate, text).join('') + (flags.has('noout') ? '' : text),
  )
  const checkSeconds = flags.value('checkend')
  if (checkSeconds === undefined) return 0
  const willExpire =
    toUnixSeconds(certificate.to) < tool.process.computer.now() / 1_000_000 + Number(checkSeconds)
  yield* tool.process.print(`Certificate will ${willExpire ? '' : 'not '}expire\n`)
  return willExpire ? 1 : 0
}

function formatFields({ flags }: OpensslTool, certificate: X509, text: string): readonly string[] {
  const { subject, issuer, serial, from, to, names, key } = certificate
  const hash = flags.has('sha256') ? sha256 : sha1
  const raw = toByteArray(decodeBase64(text.replace(/-----[^-]+-----/g, '')))
  const fields: readonly (readonly [flag: string, text: () => string])[] = [
    ['text', () => formatCertificate(certificate)],
    ['serial', () => `serial=${formatHex(serial, '')}\n`],
    ['subject', () => `subject=${formatDistinguishedName(subject)}\n`],
    ['issuer', () => `issuer=${formatDistinguishedName(issuer)}\n`],
    [
      'dates',
      () => `notBefore=${formatCertificateDate(from)}\nnotAfter=${formatCertificateDate(to)}\n`,
    ],
    ['startdate', () => `notBefore=${formatCertificateDate(from)}\n`],
    ['enddate', () => `notAfter=${formatCertificateDate(to)}\n`],
    [
      'fingerprint',
      () =>
        `${flags.has('sha256') ? 'sha256' : 'SHA1'} Fingerprint=${formatHex(String.fromCharCode(...hash(raw)))}\n`,
    ],
    ['ext', () => `X509v3 Subject Alternative Name: \n    ${formatAltNames(names)}\n`],
    ['modulus', () => `Modulus=${modulusOf(key).toString(16).toUpperCase()}\n`],
    ['pubkey', () => pem('PUBLIC KEY', key)],
  ]
  return fields.flatMap(([flag, format]) => (flags.has(flag) ? format() : []))
}

/** Converts a certificate time, `YYYYMMDDHHMMSS`, to Unix seconds. */
function toUnixSeconds(digits: string): number {
  const [, year, month, day, hour, minute, second] = (
    /^(\d{4})(..)(..)(..)(..)(..)/.exec(digits) ?? []
  ).map(Number)
  const y = (year ?? 1970) - ((month ?? 1) <= 2 ? 1 : 0)
  const days =
    365 * y +
    Math.floor(y / 4) -
    Math.floor(y / 100) +
    Math.floor(y / 400) +
    Math.floor((153 * (((month ?? 1) + 9) % 12) + 2) / 5) +
    (day ?? 1) -
    1 -
    719_468
  return days * 86_400 + (hour ?? 0) * 3_600 + (minute ?? 0) * 60 + (second ?? 0)
}

/**
 * Implements `openssl x509 -req`: signs a certificate request with a CA's key, or self-signs it
 * with `-signkey`.
 */
function* signRequest(tool: OpensslTool): Task<number> {
  const { flags, process } = tool
  const text = yield* tool.read(flags.value('in'), 'certificate request')
  const request = text === undefined ? undefined : parseCertificateRequest(text)
  if (!request) return yield* tool.fail('Unable to load certificate request')
  yield* process.errors.write(
    `Certificate request self-signature ${request.isSigned ? 'ok' : 'did not match the contents'}\nsubject=${formatDistinguishedName(request.subject)}\n`,
  )
  const selfSignKeyPath = flags.value('signkey') ?? flags.value('key')
  const keyPath = flags.value('CAkey') ?? selfSignKeyPath ?? flags.value('CA')
  const keyText = yield* tool.read(keyPath, 'CA private key')
  const signer = parsePrivateKey(keyText ?? '')
  const caText = selfSignKeyPath ? '' : yield* tool.read(flags.value('CA'), 'CA certificate')
  const authority = parseCertificate(caText ?? '')
  if (!signer || (!selfSignKeyPath && !authority))
    return yield* tool.fail('Unable to load CA certificate or key')
  const certificate = newCertificate({
    subject: request.subject,
    issuer: authority?.subject ?? request.subject,
    key: request.key,
    signer,

    from: process.computer.now(),
    days: Number(flags.value('days') ?? defaultDays),
    serial: `\x11${tool.random(19)}`,

    names: readConfigAltNames(tool, flags.value('extfile')),
    isAuthority: /CA:TRUE/i.test(readFileOrEmpty(tool, flags.value('extfile'))),
  })
  return yield* tool.write(pem('CERTIFICATE', certificate))
}

const verify: Command = function* (tool) {
  const { flags, process } = tool
  const authority = parseCertificate(readFileOrEmpty(tool, flags.value('CAfile')))
  let code = 0
  for (const path of flags.operands) {
    const text = yield* tool.read(path, 'certificate file')
    const certificate = text === undefined ? undefined : parseCertificate(text)
    if (!certificate || text === undefined)
      return yield* tool.fail('Unable to load certificate file')
    const isExpired = toUnixSeconds(certificate.to) < process.computer.now() / 1_000_000
    if (authority && isIssuedBy(text, authority) && !isExpired) {
      yield* process.print(`${path}: OK\n`)
      continue
    }
    const isSelfSigned = JSON.stringify(certificate.subject) === JSON.stringify(certificate.issuer)
    const verifyError = isExpired
      ? [10, 'certificate has expired']
      : isSelfSigned
        ? [18, 'self-signed certificate']
        : [20, 'unable to get local issuer certificate']
    yield* process.errors.write(
      `${formatDistinguishedName(certificate.subject)}\nerror ${verifyError[0]} at 0 depth lookup: ${verifyError[1]}\nerror ${path}: verification failed\n`,
    )
    code = 2
  }
  return code
}

const rsa: Command = function* (tool) {
  const { flags, process } = tool
  const text = yield* tool.read(flags.value('in'), 'private key')
  const key = parsePrivateKey(text ?? '')
  if (!key || text === undefined)
    return yield* tool.fail(`Could not read private key from ${flags.value('in') ?? '<stdin>'}`)
  if (flags.has('check')) yield* process.print('RSA key ok\n')
  if (flags.has('modulus'))
    yield* process.print(`Modulus=${key.modulus.toString(16).toUpperCase()}\n`)
  if (flags.has('noout')) return 0
  yield* process.errors.write('writing RSA key\n')
  return yield* tool.write(flags.has('pubout') ? pem('PUBLIC KEY', publicKey(key)) : text)
}

const rand: Command = function* (tool) {
  const bytes = tool.random(Math.min(randomBytesMax, Number(tool.flags.operands[0] ?? 0)))
  if (tool.flags.has('hex')) return yield* tool.write(`${formatHex(bytes, '').toLowerCase()}\n`)
  return yield* tool.write(
    tool.flags.has('base64')
      ? `${(encodeBase64(bytes).match(/.{1,64}/g) ?? []).join('\n')}\n`
      : bytes,
  )
}

const encode: Command = function* (tool) {
  const text = yield* tool.read(tool.flags.value('in') ?? tool.flags.operands[0], 'input')
  if (text === undefined) return 1
  if (tool.flags.has('d')) return yield* tool.write(decodeBase64(text))
  const encoded = encodeBase64(text)
  return yield* tool.write(
    tool.flags.has('A') ? encoded : `${(encoded.match(/.{1,64}/g) ?? []).join('\n')}\n`,
  )
}

const passwd: Command = function* (tool) {
  const { flags } = tool
  const salt = flags.value('salt') ?? encodeBase64(tool.random(6)).replaceAll('+', '.')
  const passwords =
    flags.operands.length > 0
      ? flags.operands
      : [(yield* readAll(tool.process.input)).replace(/\n$/, '')]
  const magic = flags.has('1') ? '1' : 'apr1'
  return yield* tool.write(passwords.map((text) => `${hashPassword(text, salt, magic)}\n`).join(''))
}

const hashes = { md5, sha1, sha256, sha512 } as const

const dgst: Command = function* (tool) {
  const { flags, name } = tool
  const kind =
    (Object.keys(hashes) as (keyof typeof hashes)[]).find(
      (candidate) => flags.has(candidate) || candidate === name,
    ) ?? 'sha256'
  const label = { md5: 'MD5', sha1: 'SHA1', sha256: 'SHA2-256', sha512: 'SHA2-512' }[kind]
  for (const path of flags.operands.length > 0 ? flags.operands : [undefined]) {
    const text = yield* tool.read(path, 'input')
    if (text === undefined) return 1
    const hash = hashes[kind](toByteArray(text))
    const digits = formatHex(String.fromCharCode(...hash), '').toLowerCase()
    yield* tool.process.print(
      flags.has('r')
        ? `${digits} *${path ?? 'stdin'}\n`
        : `${label}(${path ?? 'stdin'})= ${digits}\n`,
    )
  }
  return 0
}

const sClient: Command = function* (tool) {
  const { process, flags } = tool
  const [host = 'localhost', port = '4433'] = (
    flags.value('connect') ??
    flags.operands[0] ??
    ''
  ).split(':')
  const name = flags.value('servername') ?? host
  const request = { method: 'HEAD', path: '/', headers: { host: name }, body: '', tls: name }
  const outcome = yield* wait(
    process.computer.network.http(host, Number(port), request, seconds(10)),
  )
  if (!outcome.ok)
    return yield* tool.fail(`connect:errno=${outcome.fault === 'timeout' ? 110 : 111}`)
  const { certificate } = outcome.value
  yield* process.print('CONNECTED(00000003)\n')
  if (!certificate)
    return yield* tool.fail('error:0A00010B:SSL routines:ssl3_get_record:wrong version number')
  const error = verifyServerCertificate(process, certificate, name, flags.value('CAfile'))
  yield* process.print(
    `---\nCertificate chain\n 0 s:${certificate.subject}\n   i:${certificate.issuer}\n---\nServer certificate\nsubject=${certificate.subject}\nissuer=${certificate.issuer}\n---\nNew, TLSv1.3, Cipher is TLS_AES_256_GCM_SHA384\nVerify return code: ${error ? `18 (${error})` : '0 (ok)'}\n---\n`,
  )
  return 0
}

const commands: { readonly [name: string]: Command } = {
  base64: encode,
  dgst,
  enc: encode,
  genpkey: genrsa,
  genrsa,
  md5: dgst,
  passwd,
  rand,
  req,
  rsa,
  s_client: sClient,
  sha1: dgst,
  sha256: dgst,
  sha512: dgst,
  verify,
  *version(tool) {
    return yield* tool.write(version)
  },
  x509,
}
