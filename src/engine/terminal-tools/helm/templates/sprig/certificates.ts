// The keys and certificates of Sprig's `crypto.go`, from the same PKI as the cluster's.

import { issueCertificate, type KeyPair, parseCertificates } from '../../../../api/pki/certificate'
import { subjectFor } from '../../../../api/pki/name'
import { generateKey, type PrivateKey, parsePrivateKey } from '../../../../api/pki/private-key'
import { type Micros, seconds } from '../../../../sim/time'
import { decodeBase64, invalidBase64Offset } from '../../../../std/base64'
import { refusedGap } from '../../../../std/gap'
import { spend, spendOnCharacters } from '../../../../std/go-template/limits'
import { type Functions, func } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import {
  type Dict,
  formatTemplateValue,
  type GoValue,
  withType,
} from '../../../../std/go-template/values'
import { parseIpv4 } from '../../../../std/ipv4'
import { parseIpv6 } from '../../../../std/ipv6'
import { failWithGap } from '../host'
import type { RandomBelow } from './random'

const certificateType = 'sprig.certificate'
/** The parameters of a certificate: common name, IP addresses, DNS names and days of validity. */
const subject = 'string slice slice int'
type Subject = readonly [string, readonly GoValue[], readonly GoValue[], number, ...GoValue[]]

const keySteps = 300_000
const usages = ['digital signature', 'key encipherment', 'server auth', 'client auth']

export function certificateFunctions(now: Micros, random: RandomBelow): Functions {
  /** `issuer` is a CA's certificate, `ca` for a new CA, or `self` for a self-signed certificate. */
  const issue = ([name, ips, hosts, days]: Subject, issuer: Dict | 'ca' | 'self', pem?: string) => {
    spend(keySteps)
    const key = pem === undefined ? generateKey(random) : parseKey(pem)
    const template = {
      subject: subjectFor(name),
      ipAddresses: ips.map(toIpAddress),
      dnsNames: hosts.map((host) => checkString(host, 'error processing alternate dns name')),
      notBefore: now,
      notAfter: now + seconds(days * 86_400),
      isCa: issuer === 'ca',
      usages: issuer === 'ca' ? [...usages, 'cert sign'] : usages,
    }
    const signer = typeof issuer === 'string' ? { key } : parseKeyPair(issuer)
    return certificateObject(issueCertificate(template, key, signer).pem, key.pem)
  }
  return {
    genCA: func('string int', (name, days) => issue([name, [], [], days], 'ca')),
    genCAWithKey: func('string int string', (name, days, key) =>
      issue([name, [], [], days], 'ca', key),
    ),
    genSelfSignedCert: func(subject, (...args) => issue(args, 'self')),
    genSelfSignedCertWithKey: func(`${subject} string`, (...args) => issue(args, 'self', args[4])),
    genSignedCert: func(`${subject} ${certificateType}`, (...args) => issue(args, args[4])),
    genSignedCertWithKey: func(`${subject} ${certificateType} string`, (...args) =>
      issue(args, args[4], args[5]),
    ),
    genPrivateKey: func('string', (type) => {
      spend(keySteps)
      if (['dsa', 'ecdsa', 'ed25519'].includes(type)) {
        failWithGap(
          refusedGap('operand', type, `Kubarium doesn't simulate ${type} keys; use "rsa"`),
        )
      }
      return type === 'rsa' || type === '' ? generateKey(random, 4096).pem : `Unknown type ${type}`
    }),
    buildCustomCert: func('string string', (certificate, key) => {
      spend(keySteps)
      if (invalidBase64Offset(certificate) >= 0) fail('unable to decode base64 certificate')
      if (invalidBase64Offset(key) >= 0) fail('unable to decode base64 private key')
      const object = certificateObject(decodeBase64(certificate), decodeBase64(key))
      parseKeyPair(object)
      return object
    }),
  }
}

const certificateObject = (certificate: string, key: string): Dict =>
  withType({ Cert: certificate, Key: key }, { name: certificateType, kind: 'struct' })

function parseKey(pem: string): PrivateKey {
  if (!pem.includes('-----BEGIN')) fail('parsing private key: no PEM data in input')
  return (
    parsePrivateKey(pem) ??
    failWithGap(
      refusedGap('operand', 'private key', 'parsing private key: Kubarium simulates only RSA keys'),
    )
  )
}

const parseKeyPair = (object: Dict): KeyPair => ({
  certificate: parseCertificates(object.Cert as string)[0] ?? fail('unable to decode certificate'),
  key: parseKey(object.Key as string),
})

function checkString(value: GoValue, context: string): string {
  const text = formatTemplateValue(value)
  spendOnCharacters(text.length)
  return typeof value === 'string' ? text : fail(`${context}: ${text} is not a string`)
}

function toIpAddress(value: GoValue): string {
  const text = checkString(value, 'error parsing ip')
  return (parseIpv4(text) ?? parseIpv6(text)) === undefined
    ? fail(`error parsing ip: ${text}`)
    : text
}
