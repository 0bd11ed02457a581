// A component's `extraVolumes`: `AddExtraHostPathMounts` in cmd/kubeadm/app/phases/controlplane.
import { parseYaml, toYaml } from '../../../std/yaml-text'

export interface HostPathMount {
  readonly name: string
  readonly hostPath?: string
  readonly mountPath?: string
  readonly readOnly?: boolean
  readonly pathType?: string
}

/** Adds entries to a list in one of kubeadm's manifests, replacing and sorting them by name. */
function mergeList(manifest: string, field: string, added: readonly { name: string }[]): string {
  const list = new RegExp(`^( +)${field}:\\n((?:\\1[- ] .*\\n)+)`, 'm')
  return manifest.replace(list, (_, indent: string, text: string) => {
    const parsed = parseYaml(text)
    const all = [...(parsed.ok ? (parsed.value as typeof added) : []), ...added]
    const byName = new Map(all.map((entry) => [entry.name, entry]))
    const sorted = [...byName.keys()].sort().map((name) => byName.get(name))
    return toYaml({ [field]: sorted }).replace(/^(?=.)/gm, indent)
  })
}

export function withVolumes(manifest: string, extra: readonly HostPathMount[] = []): string {
  if (extra.length === 0) return manifest
  const mounts = extra.map(({ name, mountPath, readOnly }) => {
    return { name, mountPath, ...(readOnly && { readOnly }) }
  })
  const volumes = extra.map(({ name, hostPath, pathType = '' }) => {
    return { name, hostPath: { path: hostPath, type: pathType } }
  })
  return mergeList(mergeList(manifest, 'volumeMounts', mounts), 'volumes', volumes)
}
