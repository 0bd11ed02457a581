// The repositories in apt's sources. Only that of the simulated Kubernetes version has packages.
import { latestVersion, majorMinor, releases } from '../../../api/machinery/releases'
import { type Gap, ignoredGap, refusedGap } from '../../../std/gap'
import type { UserFiles } from '../../../userland/files/file-system'
import { kubernetesRepository } from '../installed-tools'

const sourcesDirectory = '/etc/apt/sources.list.d'
/** Google's repositories of Kubernetes, which were removed in 2024. */
const removedRepository = /\/\/apt\.kubernetes\.io$/

/** Returns the URLs of the repositories in `sources.list.d`, without a final slash. */
export function readRepositories(files: UserFiles): readonly string[] {
  const listed = files.list(sourcesDirectory)
  const urls = (listed.ok ? listed.value : []).flatMap((name) => {
    const source = /\.(list|sources)$/.test(name)
      ? files.read(`${sourcesDirectory}/${name}`)
      : undefined
    const text = source?.ok ? source.value : ''
    return [...text.matchAll(/^(?:deb|URIs:) .*?(https?:\S+?)\/?(?: |$)/gm)].map(
      ([, url = '']) => url,
    )
  })
  return [...new Set(urls)]
}

const minorOf = (url: string) =>
  /\/\/pkgs\.k8s\.io\/core:\/stable:\/v(1\.\d\d)\/deb$/.exec(url)?.[1]

/** Returns the gap for any repository but the simulated one. Undefined if it doesn't really exist. */
export function repositoryGap(url: string): Gap | undefined {
  const minor = minorOf(url)
  if (minor) {
    const name = `the packages of Kubernetes v${minor}`
    return refusedGap(
      'package',
      name,
      `Kubarium doesn't simulate ${name}, only the repository ${kubernetesRepository}/`,
    )
  }
  const isMissing = removedRepository.test(url) || url.includes('//pkgs.k8s.io/core')
  return isMissing ? undefined : ignoredGap('package', `the repository ${url}`)
}

/**
 * Returns the gap for an operand such as `kubeadm=1.36.1-1.1`, if the machine's repositories would
 * really have that version, and the simulated one doesn't.
 */
export function releaseGap(files: UserFiles, operand: string): Gap | undefined {
  const urls = readRepositories(files)
  const [, minor, patch] = /=(1\.\d+)(?:\.(\d+))?/.exec(operand) ?? []
  const url = urls.find((url) => minorOf(url) && (!minor || minorOf(url) === minor))
  if (!url) return undefined
  if (url !== kubernetesRepository) return repositoryGap(url)
  const isEarlier = Number(patch) < Number(latestVersion.split('.')[2])
  if (!isEarlier || releases.includes(`v${majorMinor}.${patch}`)) return undefined
  return refusedGap(
    'package',
    operand,
    `Kubarium doesn't simulate ${operand}, only the releases ${releases.join(' and ')}`,
  )
}
