// `openssl x509`: prints a certificate, or signs a certificate request.
import { sha1 } from '@noble/hashes/legacy.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { bigIntToBytes, bytesToBigInt } from '../../../../../api/pki/asn1'
import {
  type Certificate,
  type CertificateTemplate,
  issueCertificate,
  parseCertificate,
  parseDerCertificate,
} from '../../../../../api/pki/certificate'
import { parseCertificateRequest } from '../../../../../api/pki/certificate-request'
import { formatName } from '../../../../../api/pki/name'
import { checkSignature } from '../../../../../api/pki/signature'
import type { Task } from '../../../../../sim/task'
import { seconds } from '../../../../../sim/time'
import { fromByteArray, toByteArray } from '../../../../../std/bytes'
import { pem } from '../../../../../std/pem'
import { parseConfig, parseExtensionLines } from './config'
import { readKey } from './keys'
import {
  formatCertificate,
  formatCertificateDate,
  formatExtensions,
  formatHex,
  formatModulus,
  joinLines,
} from './text'
import type { OpensslCommand, OpensslTool } from './tool'

const defaultDays = '30'

export const x509: OpensslCommand = function* (tool) {
  const { flags } = tool
  if (flags.has('req')) return yield* signRequest(tool)
  const certificate = yield* readCertificate(tool, flags.value('in'))
  if (!certificate) return 1
  const fields = flags.names.map((flag) => formatField(tool, flag, certificate)).join('')
  const checkSeconds = flags.value('checkend')
  const isPrinted = !flags.has('noout') && checkSeconds === undefined
  const code = yield* tool.write(fields + (isPrinted ? tool.encode(certificate.pem) : ''))
  if (checkSeconds === undefined) return code
  const willExpire =
    certificate.notAfter < tool.process.computer.now() + seconds(Number(checkSeconds))
  yield* tool.process.print(`Certificate will ${willExpire ? '' : 'not '}expire\n`)
  return willExpire ? 1 : 0
}

/** Reads the first certificate in a file. Returns undefined after printing an error. */
export function* readCertificate(
  tool: OpensslTool,
  path: string | undefined,
): Task<Certificate | undefined> {
  const text = yield* tool.read(path, 'certificate')
  const certificate =
    text === undefined ? undefined : (parseCertificate(text) ?? parseDerCertificate(text))
  if (certificate) return certificate
  if (text !== undefined) yield* tool.fail(`Could not read certificate from ${path ?? '<stdin>'}`)
  yield* tool.fail('Unable to load certificate')
  return undefined
}

/** Formats the part of a certificate that a flag selects. Empty for any other flag. */
function formatField(tool: OpensslTool, flag: string, certificate: Certificate): string {
  const { flags } = tool
  const { encoded, publicKey } = certificate
  switch (flag) {
    case 'text':
      return formatCertificate(certificate)
    case 'serial':
      return `serial=${formatHex(bigIntToBytes(encoded.serial), '')}\n`
    case 'subject':
    case 'issuer':
      return `${flag}=${formatName(certificate[flag])}\n`
    case 'startdate':
      return `notBefore=${formatCertificateDate(certificate.notBefore)}\n`
    case 'enddate':
      return `notAfter=${formatCertificateDate(certificate.notAfter)}\n`
    case 'dates':
      return formatField(tool, 'startdate', certificate) + formatField(tool, 'enddate', certificate)
    case 'fingerprint': {
      const [name, hash] = flags.has('sha256') ? ['sha256', sha256] : ['SHA1', sha1]
      return `${name} Fingerprint=${formatHex(fromByteArray(hash(toByteArray(encoded.raw))))}\n`
    }
    case 'ext': {
      const wanted = flags.value('ext')?.split(',') ?? []
      const all = [...formatExtensions(certificate, encoded)]
      return joinLines(all.flatMap(([name, lines]) => (wanted.includes(name) ? lines : [])))
    }
    case 'modulus':
      return formatModulus(publicKey)
    case 'pubkey':
      return pem('PUBLIC KEY', publicKey)
    default:
      return ''
  }
}

/** Applies `-days` and `-set_serial`. Returns an error message if `-days` is not a number. */
export function newValidity(
  tool: OpensslTool,
): Pick<CertificateTemplate, 'notBefore' | 'notAfter' | 'serial'> | string {
  const days = tool.flags.value('days') ?? defaultDays
  if (!/^(-1|\d{1,7})$/.test(days)) return `${tool.name}: Can't parse "${days}" as a number`
  const notBefore = tool.process.computer.now()
  const given = tool.flags.value('set_serial') ?? ''
  const serial = /^(\d{1,48}|0x[\da-f]{1,40})$/i.test(given)
    ? BigInt(given)
    : bytesToBigInt(`\x11${tool.random(19)}`)
  return { notBefore, notAfter: notBefore + seconds(Number(days) * 86_400), serial }
}

/** Signs a certificate request with a CA's key, or self-signs it with `-signkey`. */
function* signRequest(tool: OpensslTool): Task<number> {
  const { flags, process } = tool
  const request = parseCertificateRequest(
    (yield* tool.read(flags.value('in'), 'certificate request')) ?? '',
  )
  if (typeof request === 'string') return yield* tool.fail('Unable to load certificate request')
  if (checkSignature(request.signed, request.publicKey)) {
    return yield* tool.fail('Certificate request self-signature did not match the contents')
  }
  const { subject, rawSubject, publicKey } = request
  yield* process.errors.write(
    `Certificate request self-signature ok\nsubject=${formatName(subject)}\n`,
  )
  const caPath = flags.value('CA')
  const keyPath = flags.value('CAkey') ?? flags.value('signkey') ?? flags.value('key') ?? caPath
  if (keyPath === undefined)
    return yield* tool.fail(
      'We need a private key to sign with, use -key or -CAkey or -CA with private key',
    )
  const ca = caPath === undefined ? undefined : yield* readCertificate(tool, caPath)
  const key = caPath === undefined || ca ? yield* readKey(tool, keyPath) : undefined
  if (!key) return 1
  if (ca && !ca.matchesKey(key))
    return yield* tool.fail('CA certificate and CA private key do not match')
  const validity = newValidity(tool)
  if (typeof validity === 'string') return yield* tool.fail(validity)
  const isCopied = /^copy/.test(flags.value('copy_extensions') ?? '') && !flags.has('extfile')
  const config = parseConfig(yield* tool.readOptional('extfile'))
  const extensions = isCopied
    ? request
    : parseExtensionLines(config, flags.value('extensions') ?? '')
  const template = { ...extensions, ...validity, subject, rawSubject }
  const certificate = issueCertificate(template, ca ? publicKey : key, { certificate: ca, key })
  return yield* tool.write(tool.encode(certificate.pem))
}
