// Helm's `cli.EnvSettings`: a global flag overrides a `HELM_` variable, which overrides a default.

import { Flags } from '../../std/pflag/flags'
import type { Environment } from '../kubectl/environment'
import { globalFlags as kubectlFlags } from '../kubectl/interface/interface'

/** The settings by the names of their variables, such as `HELM_REPOSITORY_CONFIG`. */
export type HelmSettings = ReturnType<typeof readSettings>

export function readSettings({ variables }: Environment, flags: Flags) {
  const read = (variable: string, flag = '') =>
    flags.get(flag) ?? variables.get(`HELM_${variable}`) ?? ''
  const home = (kind: string, directory: string) =>
    read(`${kind}_HOME`) ||
    `${variables.get(`XDG_${kind}_HOME`) || `${variables.get('HOME') ?? ''}/${directory}`}/helm`
  const cache = home('CACHE', '.cache')
  const config = home('CONFIG', '.config')
  return {
    HELM_BIN: 'helm',
    HELM_CACHE_HOME: cache,
    HELM_CONFIG_HOME: config,
    HELM_DATA_HOME: home('DATA', '.local/share'),
    HELM_KUBEAPISERVER: read('KUBEAPISERVER', 'kube-apiserver'),
    HELM_KUBEASGROUPS: flags.get('kube-as-group') || read('KUBEASGROUPS'),
    HELM_KUBEASUSER: read('KUBEASUSER', 'kube-as-user'),
    HELM_KUBECAFILE: read('KUBECAFILE', 'kube-ca-file'),
    HELM_KUBECONTEXT: read('KUBECONTEXT', 'kube-context'),
    HELM_KUBEINSECURE_SKIP_TLS_VERIFY:
      read('KUBEINSECURE_SKIP_TLS_VERIFY', 'kube-insecure-skip-tls-verify') || 'false',
    HELM_KUBETLS_SERVER_NAME: read('KUBETLS_SERVER_NAME', 'kube-tls-server-name'),
    HELM_KUBETOKEN: read('KUBETOKEN', 'kube-token'),
    HELM_MAX_HISTORY: read('MAX_HISTORY', 'history-max') || '10',
    HELM_NAMESPACE: read('NAMESPACE', 'namespace'),
    HELM_REPOSITORY_CACHE: read('REPOSITORY_CACHE', 'repository-cache') || `${cache}/repository`,
    HELM_REPOSITORY_CONFIG:
      read('REPOSITORY_CONFIG', 'repository-config') || `${config}/repositories.yaml`,
  }
}

/** Translates the connection settings to kubectl's flags, which its kubeconfig loader reads. */
export function connectionFlags(settings: HelmSettings, kubeconfig: string): Flags {
  const pairs: readonly (readonly [name: string, value: string])[] = [
    ['kubeconfig', kubeconfig],
    ['server', settings.HELM_KUBEAPISERVER],
    ['as', settings.HELM_KUBEASUSER],
    ...settings.HELM_KUBEASGROUPS.split(',').map((group) => ['as-group', group] as const),
    ['certificate-authority', settings.HELM_KUBECAFILE],
    ['context', settings.HELM_KUBECONTEXT],
    ['insecure-skip-tls-verify', settings.HELM_KUBEINSECURE_SKIP_TLS_VERIFY],
    ['tls-server-name', settings.HELM_KUBETLS_SERVER_NAME],
    ['token', settings.HELM_KUBETOKEN],
    ['namespace', settings.HELM_NAMESPACE],
  ]
  const flags = new Flags(kubectlFlags)
  for (const [name, value] of pairs) if (value) flags.add(name, value)
  return flags
}
