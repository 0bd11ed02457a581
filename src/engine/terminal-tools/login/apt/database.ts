// The Kubernetes packages in dpkg's status file and in apt's package lists.
import { initialVersion, releases } from '../../../api/machinery/releases'
import type { UserFiles } from '../../../userland/files/file-system'
import { type KubernetesPackage, kubernetesPackages } from '../installed-tools'

const statusPath = '/var/lib/dpkg/status'
/** The package list of the Kubernetes repository, which `apt-get update` downloads. */
export const packageListPath = '/var/lib/apt/lists/pkgs.k8s.io_core:_stable:_v1.36_deb_Packages'

export interface InstalledPackage {
  readonly name: KubernetesPackage
  /** The Kubernetes release, such as `v1.36.3`. */
  readonly release: string
  readonly isHeld: boolean
}

export const isKubernetesPackage = (name: string): name is KubernetesPackage =>
  kubernetesPackages.some((known) => known === name)

/** Returns a release's package version: `1.36.3-1.1` for `v1.36.3`. */
export const packageVersion = (release: string): string => `${release.slice(1)}-1.1`

/**
 * Returns the installed Kubernetes packages. Until apt first writes the status file, they are those
 * of a new machine: at the initial release, and held.
 */
export function readInstalled(files: UserFiles): readonly InstalledPackage[] {
  const status = files.read(statusPath)
  if (!status.ok) {
    const present = kubernetesPackages.filter((name) => files.exists(`/usr/bin/${name}`))
    return present.map((name) => ({ name, release: initialVersion, isHeld: true }))
  }
  const stanzas = status.value.matchAll(/^Package: (\S+)\nStatus: (\w+) .*\nVersion: ([\d.]+)-/gm)
  return [...stanzas].flatMap(([, name = '', selection, version]) =>
    isKubernetesPackage(name) ? { name, release: `v${version}`, isHeld: selection === 'hold' } : [],
  )
}

/** Records a package in the status file, or its removal if `state` is undefined. */
export function writeInstalled(
  files: UserFiles,
  name: KubernetesPackage,
  state: Omit<InstalledPackage, 'name'> | undefined,
): void {
  const others = readInstalled(files).filter((other) => other.name !== name)
  const all = (state ? [...others, { ...state, name }] : others).toSorted((a, b) =>
    a.name < b.name ? -1 : 1,
  )
  const stanzas = all.map(
    (item) =>
      `Package: ${item.name}\nStatus: ${item.isHeld ? 'hold' : 'install'} ok installed\nVersion: ${packageVersion(item.release)}\n`,
  )
  files.write(statusPath, stanzas.join('\n'))
}

/** Returns the releases in the repository's package list, newest first. Empty before an update. */
export const availableReleases = (files: UserFiles): readonly string[] =>
  files.exists(packageListPath) ? releases : []

export const packageListText = (): string =>
  kubernetesPackages
    .flatMap((name) => releases.map((release) => [name, packageVersion(release)]))
    .map(([name, version]) => `Package: ${name}\nVersion: ${version}\nArchitecture: amd64\n`)
    .join('\n')
