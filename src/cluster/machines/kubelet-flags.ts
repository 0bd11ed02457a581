// The kubelet's command line: `KubeletFlags` and `AddKubeletConfigFlags` in cmd/kubelet/app/options.
import type { CommandLine } from '../../node/kubelet/command'
import type { KubeletConfiguration } from '../../node/kubelet/configuration'
import { withParseCache } from '../../node/kubelet/parse-cache'
import { type Flags, parseFlags } from '../control-plane/flags'
import { unsimulatedFlags } from '../control-plane/redundant-flags'

/** Returns the fields of the configuration that flags override. */
function overridesOf(flags: Flags): Partial<KubeletConfiguration> {
  const fields: Partial<KubeletConfiguration> = {
    clusterDNS: flags.text('cluster-dns')?.split(','),
    containerRuntimeEndpoint: flags.text('container-runtime-endpoint'),
    enableDebuggingHandlers: flags.boolean('enable-debugging-handlers'),
    enableServer: flags.boolean('enable-server'),
    failSwapOn: flags.boolean('fail-swap-on'),
    healthzPort: flags.number('healthz-port'),
    maxPods: flags.number('max-pods'),
    readOnlyPort: flags.number('read-only-port'),
    rotateCertificates: flags.boolean('rotate-certificates'),
    staticPodPath: flags.text('pod-manifest-path'),
  }
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))
}

/** Parses the kubelet's arguments, one on each line. Returns its error message if one is invalid. */
export const parseCommandLine = withParseCache((lines): CommandLine | string => {
  const parsed = parseFlags('kubelet', lines.match(/.+/g) ?? [])
  if (!parsed.ok) return `failed to parse kubelet flag: ${parsed.error}`
  const { flags } = parsed
  const overrides = overridesOf(flags)
  const allowsAnonymous = flags.boolean('anonymous-auth')
  const hasTokenWebhook = flags.boolean('authentication-token-webhook')
  const clientCaFile = flags.text('client-ca-file')
  const mode = flags.text('authorization-mode')
  return {
    configPath: flags.text('config'),
    kubeconfigPath: flags.text('kubeconfig'),
    bootstrapPath: flags.text('bootstrap-kubeconfig'),
    cloudProvider: flags.text('cloud-provider') === 'external' ? 'external' : undefined,
    override: ({ authentication, authorization, ...others }) => ({
      ...others,
      ...overrides,
      authentication: {
        anonymous: { enabled: allowsAnonymous ?? authentication.anonymous.enabled },
        webhook: { enabled: hasTokenWebhook ?? authentication.webhook.enabled },
        x509: { clientCAFile: clientCaFile ?? authentication.x509.clientCAFile },
      },
      authorization: { mode: mode ?? authorization.mode },
    }),
    unsimulated: unsimulatedFlags('kubelet', flags),
  }
})
