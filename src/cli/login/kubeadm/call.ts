import { CONFIGMAPS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Result } from '../../../client/request'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import type { FileResult } from '../../../userland/files/errno'
import type { Process } from '../../../userland/shell/process'
import { inColumns } from '../programs/columns'

/** What a release of kubeadm brings along for a machine. */
export interface KubeadmRelease {
  /** As `kubeadm version` tells it. */
  readonly build: { readonly [field: string]: string }
  readonly images: readonly string[]
  /** `lb-1:6443` */
  readonly endpoint: string
  /** The static pods that it writes for this master; none on other machines. */
  readonly manifests: { readonly [component: string]: string }
}

export interface Call {
  readonly env: ProcessEnv
  readonly process: Process
  readonly client: ApiClient
  readonly release: KubeadmRelease
  readonly operands: readonly string[]
  readonly flags: ReadonlyMap<string, string>
}

/** Ends the program with its words. */
export class KubeadmFailure extends Error {}

export const isMaster = ({ release }: Call) => Object.keys(release.manifests).length > 0

export function answered<T>(result: Result<T>): T {
  if (result.ok) return result.value
  throw new KubeadmFailure(`error: ${result.error.message}`)
}

/** Files that root cannot use are broken by somebody. */
export function worked<T>(result: FileResult<T>, path: string): T {
  if (result.ok) return result.value
  throw new KubeadmFailure(`error: open ${path}: no such file or directory`)
}

/** What the cluster was made with; the answer is its Kubernetes version. */
export function* readConfiguration(call: Call, phase: string): Task<string> {
  const { process, client } = call
  yield* process.print(
    `[${phase}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
[${phase}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
`,
  )
  const where = { namespace: 'kube-system', name: 'kubeadm-config' }
  const { data = {} } = answered(yield* client.get(CONFIGMAPS, where))
  return /^kubernetesVersion: (\S+)/m.exec(data.ClusterConfiguration ?? '')?.[1] ?? ''
}

export const inTable = (rows: readonly (readonly string[])[]) =>
  inColumns(rows, { widthMin: 10, gap: 3 })
