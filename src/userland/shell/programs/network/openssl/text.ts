// Formats certificates and certificate requests as `openssl x509 -text` and `openssl req -text` do.
import { type Attribute, formatDistinguishedName, type X509 } from '../../../../codecs/x509'
import type { Bytes } from '../../../../files/bytes'
import { monthName } from '../calendar'
import { bigIntToBytes, modulusOf } from './rsa'

/** Formats bytes as uppercase hexadecimal pairs, such as `0A:1B`. */
export function formatHex(bytes: Bytes, separator = ':'): string {
  return [...bytes]
    .map((char) => char.charCodeAt(0).toString(16).padStart(2, '0').toUpperCase())
    .join(separator)
}

/** Formats a certificate time, `YYYYMMDDHHMMSS`, as `Jan  1 00:00:00 2026 GMT`. */
export function formatCertificateDate(digits: string): string {
  const [, year, month, day, hour, minute, second] =
    /^(\d{4})(..)(..)(..)(..)(..)/.exec(digits) ?? []
  return `${monthName(Number(month))} ${String(Number(day)).padStart(2)} ${hour}:${minute}:${second} ${year} GMT`
}

export function formatAltNames(names: readonly string[]): string {
  return names
    .map((name) => (/^[\d.]+$/.test(name) ? `IP Address:${name}` : `DNS:${name}`))
    .join(', ')
}

function formatPublicKey(modulus: bigint, indent: string): string {
  const bytes = bigIntToBytes(modulus)
  const hex = formatHex(bytes.charCodeAt(0) > 127 ? `\0${bytes}` : bytes).toLowerCase()
  const lines = hex.match(/.{1,45}/g) ?? []
  return [
    'Subject Public Key Info:',
    '    Public Key Algorithm: rsaEncryption',
    '        Public-Key: (2048 bit)',
    '        Modulus:',
    ...lines.map((line) => `            ${line}`),
    '        Exponent: 65537 (0x10001)',
  ]
    .map((line) => `${indent}${line}\n`)
    .join('')
}

export function formatCertificateRequest(subject: readonly Attribute[], modulus: bigint): string {
  return `Certificate Request:
    Data:
        Version: 1 (0x0)
        Subject: ${formatDistinguishedName(subject)}
${formatPublicKey(modulus, '        ')}        Attributes:
            (none)
            Requested Extensions:
    Signature Algorithm: sha256WithRSAEncryption
`
}

export function formatCertificate(certificate: X509): string {
  const { subject, issuer, serial, from, to, names, isAuthority, key } = certificate
  const extensions = [
    ...(isAuthority ? ['X509v3 Basic Constraints: critical', '    CA:TRUE'] : []),
    ...(names.length > 0
      ? ['X509v3 Subject Alternative Name: ', `    ${formatAltNames(names)}`]
      : []),
  ].map((line) => `            ${line}\n`)
  return `Certificate:
    Data:
        Version: 3 (0x2)
        Serial Number:
            ${formatHex(serial).toLowerCase()}
        Signature Algorithm: sha256WithRSAEncryption
        Issuer: ${formatDistinguishedName(issuer)}
        Validity
            Not Before: ${formatCertificateDate(from)}
            Not After : ${formatCertificateDate(to)}
        Subject: ${formatDistinguishedName(subject)}
${formatPublicKey(modulusOf(key), '        ')}${extensions.length > 0 ? `        X509v3 extensions:\n${extensions.join('')}` : ''}    Signature Algorithm: sha256WithRSAEncryption
`
}
