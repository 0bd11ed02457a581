// Sprig's functions for paths and URLs: Go's `path` and `net/url`.
import { losslessTextOf } from '../../../../std/bytes'
import { joinPath } from '../../../../std/go-path'
import { percentEncode } from '../../../../std/go-template/functions'
import { spend, spendOnCharacters } from '../../../../std/go-template/limits'
import { type Functions, func } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import { type Dict, kindOf, stringBytes } from '../../../../std/go-template/values'
import { goQuote } from '../../../../std/go-text'
import { split } from './strings'

const base = func('string', (path) => split(path, '/').findLast(Boolean) ?? (path ? '/' : '.'))
const dir = func('string', (path) => cleanPath(path.slice(0, path.lastIndexOf('/') + 1)))
const clean = func('string', cleanPath)
const ext = func('string', (path) => /\.[^./]*$/.exec(path)?.[0] ?? '')
const isAbs = func('string', (path) => path.startsWith('/'))

export const pathFunctions: Functions = {
  base,
  dir,
  clean,
  ext,
  isAbs,
  osBase: base,
  osDir: dir,
  osClean: clean,
  osExt: ext,
  osIsAbs: isAbs,
  urlParse: func('string', urlParse),
  urlJoin: func('map', urlJoin),
}

function cleanPath(path: string): string {
  spend(path.length)
  return joinPath(path) || '.'
}

const urlPattern =
  /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?([^?#]*)\??([^#]*)#?(.*)$/is

function urlParse(url: string): Dict {
  spend(100 + url.length)
  const [, scheme = '', userinfo = '', host = '', path = '', query, fragment = ''] =
    urlPattern.exec(url) ?? []
  const reject = (reason: string) => fail(`unable to parse url: parse ${goQuote(url)}: ${reason}`)
  const [port = ''] = /:[^:\]]*$/.exec(host) ?? []
  if (!/^:?\d*$/.test(port)) reject(`invalid port ${goQuote(port)} after host`)
  if (!scheme && /^[^/]*:/.test(path)) reject('first path segment in URL cannot contain colon')
  const decodeEscape = (code: string) =>
    /%[\da-f]{2}/i.test(code)
      ? String.fromCharCode(Number.parseInt(code.slice(1), 16))
      : reject(`invalid URL escape ${goQuote(code)}`)
  const decode = (text: string) => losslessTextOf(stringBytes(text).replace(/%.?.?/g, decodeEscape))
  const opaque = scheme && !path.startsWith('/') ? path : ''
  return {
    scheme: scheme.toLowerCase(),
    userinfo,
    host,
    hostname: host.slice(0, host.length - port.length).replace(/^\[(.*)\]$/, '$1'),
    path: opaque ? '' : decode(path),
    query,
    opaque,
    fragment: decode(fragment),
  }
}

function urlJoin(parts: Dict): string {
  const part = (key: string, before = '', after = ''): string => {
    const text = parts[key] ?? ''
    if (typeof text !== 'string') {
      fail(`unable to parse ${key} key, must be of type string, but ${kindOf(text)} found`)
    }
    spendOnCharacters(text.length)
    return text && before + text + after
  }
  const path = percentEncode(part('path'), /[^\w.~$&+,/:;=@-]/g)
  const fragment = percentEncode(part('fragment'), /[^\w.~$&+,/:;=@?!()*-]/g)
  const authority = part('userinfo', '', '@') + part('host')
  const slashes = authority || (part('scheme') && path) ? '//' : ''
  const rest =
    part('opaque') || slashes + authority + (authority ? path.replace(/^[^/]/, '/$&') : path)
  return part('scheme', '', ':') + rest + part('query', '?') + (fragment && `#${fragment}`)
}
