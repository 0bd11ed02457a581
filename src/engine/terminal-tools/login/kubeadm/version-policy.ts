// The version skew that an upgrade may have: `EnforceVersionPolicies` in
// cmd/kubeadm/app/phases/upgrade.

export interface Versions {
  readonly target: string
  readonly cluster: string
  readonly kubeadm: string
}

export interface SkewErrors {
  /** The errors that always stop an upgrade. */
  readonly mandatory: readonly string[]
  /** The errors that `--force` overrides. */
  readonly skippable: readonly string[]
}

/** Returns a version's minor and patch numbers. Undefined unless it is like `v1.36.4`. */
export function parseVersion(text: string): readonly [minor: number, patch: number] | undefined {
  const match = /^v?1\.(\d+)\.(\d+)$/.exec(text)
  return match ? [Number(match[1]), Number(match[2])] : undefined
}

export function checkSkew(versions: Versions): SkewErrors {
  const [minor, patch] = parseVersion(versions.target) ?? [0, 0]
  const [clusterMinor] = parseVersion(versions.cluster) ?? [minor]
  const [ownMinor, ownPatch] = parseVersion(versions.kubeadm) ?? [0, 0]
  const target = `Specified version to upgrade to "${versions.target}"`
  const failed = (rules: readonly (readonly [boolean, string])[]) =>
    rules.flatMap(([applies, message]) => (applies ? message : []))
  return {
    mandatory: failed([
      [
        minor > clusterMinor + 1,
        `${target} is too high; kubeadm can upgrade only 1 minor version at a time`,
      ],
      [
        minor < clusterMinor - 1,
        `${target} is too low; kubeadm can downgrade only 1 minor version at a time`,
      ],
      [
        minor > ownMinor,
        `${target} is at least one minor release higher than the kubeadm minor release (${minor} > ${ownMinor}). Such an upgrade is not supported`,
      ],
    ]),
    skippable: failed([
      [
        minor === ownMinor && patch > ownPatch,
        `${target} is higher than the kubeadm version "${versions.kubeadm}". Upgrade kubeadm first using the tool you used to install kubeadm`,
      ],
      [
        minor < ownMinor,
        `Kubeadm version ${versions.kubeadm} can only be used to upgrade to Kubernetes version 1.${ownMinor}`,
      ],
    ]),
  }
}
