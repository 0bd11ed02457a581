import { optionNames } from '../../api/machinery/not-simulated'
import type { Flag } from '../../std/pflag/flags'
import { withHandling } from '../cobra/flag-gaps'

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

function hiddenFlags(names: string): Flag[] {
  return optionNames(names).map((name) =>
    (name.endsWith('=') ? stringFlag : boolFlag)(name.replace('=', ''), '', { isHidden: true }),
  )
}

/**
 * Declares flags of the real Helm that only print a notice. A name that ends with `=` takes a
 * value, as in `'verify keyring='`.
 */
export const unsimulatedFlags = (names: string): Flag[] =>
  withHandling('ignored', hiddenFlags(names))

/** Like `unsimulatedFlags`, for flags without which the result would be wrong. They are errors. */
export const refusedFlags = (names: string): Flag[] => withHandling('refused', hiddenFlags(names))

/** Like `unsimulatedFlags`, for flags whose effect already holds here. They print no notice. */
export const redundantFlags = (names: string): Flag[] => hiddenFlags(names)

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
