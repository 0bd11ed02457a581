// `openssl req`: creates or prints a certificate request, or creates a self-signed certificate.

import { issueCertificate } from '../../../../../api/pki/certificate'
import {
  createCertificateRequest,
  parseCertificateRequest,
} from '../../../../../api/pki/certificate-request'
import { encodeName, formatName, type Name } from '../../../../../api/pki/name'
import type { PrivateKey } from '../../../../../api/pki/private-key'
import { checkSignature } from '../../../../../api/pki/signature'
import type { Task } from '../../../../../sim/task'
import { pem } from '../../../../../std/pem'
import {
  configuredSubject,
  parseConfig,
  parseExtensionLines,
  parseSubject,
  requestSetting,
} from './config'
import { newKey, readKey } from './keys'
import { formatCertificateRequest, formatModulus } from './text'
import type { OpensslCommand, OpensslTool } from './tool'
import { newValidity } from './x509'

/** The subject that results from accepting the default at each of openssl's prompts. */
const defaultSubject: Name = [
  ['C', 'AU'],
  ['ST', 'Some-State'],
  ['O', 'Internet Widgits Pty Ltd'],
]

export const req: OpensslCommand = function* (tool) {
  const { flags } = tool
  const isCreating = ['new', 'newkey', 'x509', 'key'].some((flag) => flags.has(flag))
  if (flags.has('in') || !isCreating) return yield* printRequest(tool)
  const config = parseConfig(yield* tool.readOptional('config'))
  const configured = configuredSubject(config)
  const subjectText = flags.value('subj')
  const fallback = configured.length > 0 ? configured : defaultSubject
  const subject = subjectText === undefined ? fallback : parseSubject(subjectText)
  if (typeof subject === 'string') return yield* tool.fail(`req: ${subject}`)
  const key = flags.has('key') ? yield* readKey(tool, flags.value('key')) : yield* writeNewKey(tool)
  if (!key) return 1
  const section =
    flags.value('extensions') ??
    flags.value('reqexts') ??
    requestSetting(config, flags.has('x509') ? 'x509_extensions' : 'req_extensions')
  const extensions = parseExtensionLines(config, section, flags.values('addext'))
  const template = { subject, rawSubject: encodeName(subject), ...extensions }
  if (!flags.has('x509'))
    return yield* tool.write(tool.encode(createCertificateRequest(template, key)))
  const validity = newValidity(tool)
  if (typeof validity === 'string') return yield* tool.fail(validity)
  // openssl's default configuration marks a self-signed certificate as a CA.
  const certificate = issueCertificate({ isCa: true, ...template, ...validity }, key, { key })
  return yield* tool.write(tool.encode(certificate.pem))
}

function* writeNewKey(tool: OpensslTool): Task<PrivateKey | undefined> {
  const key = yield* newKey(tool, tool.flags.value('newkey') ?? 'rsa')
  if (!key) return undefined
  yield* tool.process.errors.write('-----\n')
  const code = yield* tool.write(key.pkcs8Pem, tool.flags.value('keyout') ?? 'privkey.pem', 0o600)
  return code === 0 ? key : undefined
}

function* printRequest(tool: OpensslTool): Task<number> {
  const { flags } = tool
  const text = yield* tool.read(flags.value('in'), 'PKCS10 certificate request')
  if (text === undefined) return 1
  const request = parseCertificateRequest(text)
  if (typeof request === 'string') return yield* tool.fail('Unable to load X509 request')
  if (flags.has('verify')) {
    const result = checkSignature(request.signed, request.publicKey) ? 'failure' : 'OK'
    yield* tool.process.errors.write(`Certificate request self-signature verify ${result}\n`)
  }
  const parts = [
    flags.has('pubkey') ? pem('PUBLIC KEY', request.publicKey) : '',
    flags.has('text') ? formatCertificateRequest(request) : '',
    flags.has('subject') ? `subject=${formatName(request.subject)}\n` : '',
    flags.has('modulus') ? formatModulus(request.publicKey) : '',
    flags.has('noout') ? '' : tool.encode(text),
  ]
  return yield* tool.write(parts.join(''))
}
