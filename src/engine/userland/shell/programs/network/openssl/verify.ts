// `openssl verify` and `openssl s_client`, which check a certificate in a file or on a server.
import { parseCertificates } from '../../../../../api/pki/certificate'
import { formatName } from '../../../../../api/pki/name'
import { wait } from '../../../../../sim/task'
import { seconds } from '../../../../../sim/time'
import { verifyChain } from '../trust'
import { formatCertificateDate, joinLines } from './text'
import type { OpensslCommand } from './tool'
import { readCertificate } from './x509'

const purposes = { sslclient: 'client auth', sslserver: 'server auth' } as const

export const verify: OpensslCommand = function* (tool) {
  const { flags, process } = tool
  const purpose = flags.value('purpose')
  const options = {
    roots: parseCertificates(yield* tool.readOptional('CAfile')),
    intermediates: parseCertificates(yield* tool.readOptional('untrusted')),
    now: process.computer.now(),
    usage: purpose === 'sslclient' || purpose === 'sslserver' ? purposes[purpose] : undefined,
  }
  let code = 0
  for (const path of flags.operands.length > 0 ? flags.operands : [undefined]) {
    const certificate = yield* readCertificate(tool, path)
    const error = certificate && verifyChain(certificate, options)
    if (!certificate || error) code = 2
    else yield* process.print(`${path ?? 'stdin'}: OK\n`)
    if (!certificate || !error) continue
    yield* tool.fail(
      `${formatName(certificate.subject)}\nerror ${error.code} at 0 depth lookup: ${error.text}\nerror ${path ?? 'stdin'}: verification failed`,
    )
  }
  return code
}

export const sClient: OpensslCommand = function* (tool) {
  const { process, flags } = tool
  const { computer } = process
  const address = flags.value('connect') ?? flags.operands[0] ?? 'localhost'
  const [host = '', port = '4433'] = address.split(':')
  const name = flags.value('servername') ?? host
  const request = { method: 'HEAD', path: '/', headers: { host: name }, body: '', tls: name }
  const outcome = yield* wait(computer.network.http(host, Number(port), request, seconds(10)))
  if (!outcome.ok)
    return yield* tool.fail(`connect:errno=${outcome.fault === 'timeout' ? 110 : 111}`)
  const { certificate } = outcome.value
  yield* process.print('CONNECTED(00000003)\n')
  if (!certificate) {
    return yield* tool.fail('error:0A00010B:SSL routines:ssl3_get_record:wrong version number')
  }
  const roots = parseCertificates(yield* tool.readOptional('CAfile'))
  const error = verifyChain(certificate, { roots, now: computer.now(), usage: 'server auth' })
  const [subject, issuer] = [formatName(certificate.subject), formatName(certificate.issuer)]
  const [from, to] = [certificate.notBefore, certificate.notAfter].map(formatCertificateDate)
  const sections = [
    [
      'Certificate chain',
      ` 0 s:${subject}`,
      `   i:${issuer}`,
      `   v:NotBefore: ${from}; NotAfter: ${to}`,
    ],
    ['Server certificate', certificate.pem.trim(), `subject=${subject}`, `issuer=${issuer}`],
    [
      'New, TLSv1.3, Cipher is TLS_AES_256_GCM_SHA384',
      `Verify return code: ${error?.code ?? 0} (${error?.text ?? 'ok'})`,
    ],
  ]
  yield* process.print(`---\n${sections.map((lines) => `${joinLines(lines)}---\n`).join('')}`)
  return 0
}
