// The kubelet's command line: `KubeletFlags` and `AddKubeletConfigFlags` in cmd/kubelet/app/options.
import type { Taint } from '../../api/generated/core-v1'
import { isKubeletLabel } from '../../api/machinery/kubelet-labels'
import { optionNames } from '../../api/machinery/not-simulated'
import type { KubeletFlags } from '../../node/kubelet/command'
import { flagDefaults, type KubeletConfiguration } from '../../node/kubelet/configuration'
import { withParseCache } from '../../node/kubelet/parse-cache'
import { type ComponentFlags, parseFlags } from '../control-plane/flags'
import { unsimulatedFlags } from '../control-plane/unsimulated-flags'

/** The flags that override a field, as `flag=field`, or as `flag` if the field is its camel case. */
const fieldFlags = optionNames(`allowed-unsafe-sysctls cluster-dns=clusterDNS cluster-domain
  container-runtime-endpoint enable-debugging-handlers enable-server eviction-hard
  eviction-max-pod-grace-period eviction-minimum-reclaim eviction-pressure-transition-period
  eviction-soft eviction-soft-grace-period fail-swap-on file-check-frequency healthz-port
  kube-reserved max-pods node-status-max-images node-status-update-frequency
  pod-manifest-path=staticPodPath pod-max-pids=podPidsLimit pods-per-core read-only-port
  register-node register-with-taints reserved-cpus=reservedSystemCPUs resolv-conf
  rotate-certificates rotate-server-certificates=serverTLSBootstrap seccomp-default
  serialize-image-pulls sync-frequency system-reserved`)

const camelCase = (flag: string) => flag.replace(/-(.)/g, (_, letter) => letter.toUpperCase())

/** Parses `cpu=1` or `memory.available<1Gi`. */
function parsePair(text: string): [key: string, value: string] {
  const [key = '', value = ''] = text.split(/[=<]/)
  return [key, value]
}

function parseTaint(text: string): Taint {
  const [pair = '', effect = ''] = text.split(':')
  const [key, value] = parsePair(pair)
  return { key, value, effect }
}

/** Reads a flag as the type of its field. */
function readFlag(flags: ComponentFlags, flag: string, field: keyof KubeletConfiguration): unknown {
  const fallback = flagDefaults[field]
  if (field === 'registerWithTaints') return flags.list(flag).map(parseTaint)
  if (Array.isArray(fallback)) return flags.list(flag)
  if (typeof fallback === 'object') return Object.fromEntries(flags.list(flag).map(parsePair))
  if (typeof fallback === 'boolean') return flags.boolean(flag)
  return typeof fallback === 'number' ? flags.number(flag) : flags.text(flag)
}

/** Returns the fields of the configuration that flags override. */
function overridesOf(flags: ComponentFlags): Partial<KubeletConfiguration> {
  const fields = fieldFlags.flatMap((entry) => {
    const [flag = '', field = camelCase(flag)] = entry.split('=')
    if (flags.text(flag) === undefined) return []
    return [[field, readFlag(flags, flag, field as keyof KubeletConfiguration)]]
  })
  return Object.fromEntries(fields)
}

/** Parses the kubelet's arguments, one on each line. Returns its error message if one is invalid. */
export const parseCommandLine = withParseCache((lines): KubeletFlags | string => {
  const parsed = parseFlags('kubelet', lines.match(/.+/g) ?? [])
  if (!parsed.ok) return `failed to parse kubelet flag: ${parsed.error}`
  const { flags } = parsed
  const overrides = overridesOf(flags)
  const allowsAnonymous = flags.boolean('anonymous-auth')
  const hasTokenWebhook = flags.boolean('authentication-token-webhook')
  const clientCaFile = flags.text('client-ca-file')
  const mode = flags.text('authorization-mode')
  const labels = Object.fromEntries(flags.list('node-labels').map(parsePair))
  const reserved = Object.keys(labels).filter((key) => !isKubeletLabel(key))
  if (reserved.length > 0)
    return `failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${reserved.join(' ')}]`
  return {
    labels,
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
