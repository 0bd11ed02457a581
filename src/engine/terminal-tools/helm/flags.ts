import type { Flag } from '../../std/pflag/flags'
import { defineUnreadFlags } from '../cobra/flag-gaps'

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
  ...defineUnreadFlags({
    ignored: 'burst-limit= color= colour= content-cache= qps= registry-config=',
  }),
]
