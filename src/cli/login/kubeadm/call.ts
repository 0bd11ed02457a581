// The context and helpers that all kubeadm subcommands share.
import { CONFIGMAPS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Result } from '../../../client/request'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import type { FileResult } from '../../../userland/files/errno'
import type { Process } from '../../../userland/shell/process'
import { formatColumns } from '../programs/columns'

/**
 * The release data that kubeadm needs on one machine: its version, images, control plane endpoint
 * and static pod manifests.
 */
export interface KubeadmRelease {
  /** The build information that `kubeadm version` prints. */
  readonly build: { readonly [field: string]: string }
  readonly images: readonly string[]
  /** The control plane endpoint, such as `lb-1:6443`. */
  readonly endpoint: string
  /**
   * The static pod manifests that kubeadm writes on this master, by component name. Empty on other
   * machines.
   */
  readonly manifests: { readonly [component: string]: string }
}

export interface KubeadmCall {
  readonly env: ProcessEnv
  readonly process: Process
  readonly client: ApiClient
  readonly release: KubeadmRelease
  readonly operands: readonly string[]
  readonly flags: ReadonlyMap<string, string>
}

/** An error that makes kubeadm print the message and exit with code 1. */
export class KubeadmFailure extends Error {}

export const isMaster = ({ release }: KubeadmCall) => Object.keys(release.manifests).length > 0

/** Returns the value of an API response, or throws a `KubeadmFailure` with its error. */
export function unwrapResponse<T>(result: Result<T>): T {
  if (result.ok) return result.value
  throw new KubeadmFailure(`error: ${result.error.message}`)
}

/**
 * Returns the value of a file operation, or throws a `KubeadmFailure`. kubeadm runs as root, so any
 * failure is reported as a missing file.
 */
export function unwrapFileResult<T>(result: FileResult<T>, path: string): T {
  if (result.ok) return result.value
  throw new KubeadmFailure(`error: open ${path}: no such file or directory`)
}

/**
 * Reads the `kubeadm-config` ConfigMap, printing kubeadm's progress lines, and returns the
 * cluster's Kubernetes version. Mirrors `FetchInitConfigurationFromCluster`.
 */
export function* readClusterVersion(call: KubeadmCall, phase: string): Task<string> {
  const { process, client } = call
  yield* process.print(
    `[${phase}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
[${phase}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
`,
  )
  const location = { namespace: 'kube-system', name: 'kubeadm-config' }
  const { data = {} } = unwrapResponse(yield* client.get(CONFIGMAPS, location))
  return /^kubernetesVersion: (\S+)/m.exec(data.ClusterConfiguration ?? '')?.[1] ?? ''
}

export const formatKubeadmTable = (rows: readonly (readonly string[])[]) =>
  formatColumns(rows, { widthMin: 10, gap: 3 })
