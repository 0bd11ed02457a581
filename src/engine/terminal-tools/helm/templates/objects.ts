// The built-in objects `.Files` and `.Capabilities`: Helm's `files` and `Capabilities` types.
import { type Bytes, toByteArray } from '../../../std/bytes'
import { spendOnCharacters } from '../../../std/go-template/limits'
import { type Functions, func } from '../../../std/go-template/signature'
import { type GoValue, withType } from '../../../std/go-template/values'
import { quoteMeta } from '../../../std/regex/glob'
import { baseName } from '../../../userland/shell/programs/files/paths'
import { buildInfo } from '../build-info'
import { compileRegexp, hasMatch } from './sprig/regexps'
import { split, toText } from './sprig/strings'
import { joinWords } from './sprig/words'
import { stringList, toYaml } from './values'

export function filesObject(entries: Iterable<readonly [name: string, data: Bytes]>): GoValue {
  return withFileMethods(new Map([...entries].map(([name, data]) => [name, toByteArray(data)])))
}

function withFileMethods(files: ReadonlyMap<string, Uint8Array>): GoValue {
  const zero = new Uint8Array()
  const read = (name: string) => toText(files.get(name) ?? zero)
  const asYaml = (encode: (data: Uint8Array) => GoValue) =>
    toYaml(Object.fromEntries([...files].map(([name, data]) => [baseName(name), encode(data)])))
  const methods: Functions = {
    Get: func('string', read),
    GetBytes: func('string', (name) => files.get(name) ?? zero),
    Lines: func('string', (name) =>
      stringList(read(name) ? split(read(name).replace(/\n$/, ''), '\n') : []),
    ),
    Glob: func('string', (pattern) => {
      const glob = compileRegexp(globToRegexp(pattern))
      // Helm treats an invalid pattern as `**`.
      const matches = (name: string) => typeof glob === 'string' || hasMatch(glob, name)
      return withFileMethods(new Map([...files].filter(([name]) => matches(name))))
    }),
    AsConfig: func('', () => asYaml(toText).slice(0, -1)),
    AsSecrets: func('', () => asYaml((data) => data).slice(0, -1)),
  }
  return withType(Object.fromEntries(files), { name: 'engine.files', methods, zero })
}

const globOperators: { readonly [token: string]: string } = {
  '**': '.*',
  '*': '[^/]*',
  '?': '[^/]',
  '{': '(?:',
  '}': ')',
  ',': '|',
}

/** Translates a pattern of gobwas/glob. */
function globToRegexp(pattern: string): string {
  spendOnCharacters(pattern.length)
  let depth = 0
  const source = pattern.replace(/\*\*|\[[^\]]*\]?|\\?./gsu, (token) => {
    if (token.startsWith('[')) return token.replace('[!', '[^')
    if (token === '{') depth++
    if (depth === 0 && ',}'.includes(token)) return quoteMeta(token)
    if (token === '}') depth--
    return globOperators[token] ?? quoteMeta(token.replace(/^\\/, ''))
  })
  return `^${source}$`
}

interface Capabilities {
  readonly kubeVersion: { readonly version: string; readonly major: string; readonly minor: string }
  readonly apiVersions: readonly string[]
}

export function capabilitiesObject({ kubeVersion, apiVersions }: Capabilities): GoValue {
  const { version, major, minor } = kubeVersion
  const methods = {
    GitVersion: func('', () => version),
    String: func('', () => version.replace(/[-+].*/, '')),
  }
  const jsonFields = Object.entries(buildInfo).map(([key, text]) => [joinWords(key, '_'), text])
  const fields = {
    KubeVersion: withType(
      { Version: version, Major: major, Minor: minor },
      { name: 'common.KubeVersion', kind: 'struct', methods },
    ),
    APIVersions: withType([...apiVersions], {
      name: 'common.VersionSet',
      zero: '',
      methods: { Has: func('string', (name) => apiVersions.includes(name)) },
    }),
    HelmVersion: withType(
      { ...buildInfo },
      { name: 'version.BuildInfo', kind: 'struct', marshal: () => Object.fromEntries(jsonFields) },
    ),
  }
  return withType(fields, { name: '*common.Capabilities', kind: 'ptr' })
}
