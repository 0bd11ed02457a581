import { notSimulatedNotice, optionNames } from '../../api/machinery/not-simulated'
import type { Flag, Flags } from '../../std/pflag/flags'

export const boolFlag = (name: string, usage: string, more?: Partial<Flag>): Flag => ({
  name,
  kind: 'bool',
  usage,
  ...more,
})

export const stringFlag = (name: string, usage: string, more?: Partial<Flag>): Flag => ({
  name,
  kind: 'string',
  usage,
  ...more,
})

const notSimulated = 'not simulated'

function hiddenFlags(names: string, usage: string): Flag[] {
  return optionNames(names).map((name) =>
    (name.endsWith('=') ? stringFlag : boolFlag)(name.replace('=', ''), usage, { isHidden: true }),
  )
}

/**
 * Declares flags of the real Helm that only print a notice. A name that ends with `=` takes a
 * value, as in `'verify keyring='`.
 */
export const unsimulatedFlags = (names: string): Flag[] => hiddenFlags(names, notSimulated)

/** Like `unsimulatedFlags`, for flags whose effect already holds here. They print no notice. */
export const redundantFlags = (names: string): Flag[] => hiddenFlags(names, '')

/** Returns the notice for the unsimulated flags that are set. Undefined if there are none. */
export function unsimulatedNotice(definitions: readonly Flag[], flags: Flags): string | undefined {
  const ignored = definitions.filter(
    ({ name, usage }) => usage === notSimulated && !flags.isDefault(name),
  )
  return notSimulatedNotice(ignored.map(({ name }) => `--${name}`))
}

export const globalFlags: readonly Flag[] = [
  boolFlag('debug', 'print more details'),
  boolFlag('help', 'print this help', { short: 'h' }),
  stringFlag('kube-apiserver', "the API server's URL"),
  stringFlag('kube-as-group', 'a group to impersonate', { kind: 'array' }),
  stringFlag('kube-as-user', 'the user to impersonate'),
  stringFlag('kube-ca-file', "the CA that signed the API server's certificate"),
  stringFlag('kube-context', 'the context of the kubeconfig'),
  boolFlag('kube-insecure-skip-tls-verify', "don't verify the API server's certificate"),
  stringFlag('kube-tls-server-name', "the name to expect in the API server's certificate"),
  stringFlag('kube-token', 'a bearer token for the API server'),
  stringFlag('kubeconfig', 'the kubeconfig file'),
  stringFlag('namespace', 'the namespace of the release', { short: 'n' }),
  stringFlag('repository-cache', "the directory for the repositories' indexes"),
  stringFlag('repository-config', 'the file that lists the repositories'),
  ...unsimulatedFlags('burst-limit= color= colour= content-cache= qps= registry-config='),
]
