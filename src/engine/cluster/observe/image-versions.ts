// Reads which version of an image the user's Docker, the registry and each machine have.
import { validateImageReference } from '../../api/images/image-reference'
import type { ImageInspection, RegistryImage } from '../../lab/inspections/image'
import { fullNameOf, parseImageName, repositoryOf } from '../../node/runtime/images/image-name'
import type { ImageManifest } from '../../node/runtime/images/registry'
import type { UserImages } from '../../node/runtime/images/user-images'
import type { Simulation } from '../../sim/simulation'
import { runtimeOf } from './inspection'

const digestIn = ({ id }: ImageManifest) => id.slice(id.indexOf('@') + 1)

function inRegistry(images: UserImages, image: string): RegistryImage {
  if (validateImageReference(image)) return { type: 'invalid-name' }
  const found = images.resolve(parseImageName(image))
  if (found.ok) {
    const { manifest } = found
    const isOwn = manifest.buildNumber !== undefined || images.docker.pushed.has(manifest.id)
    return { type: 'found', digest: digestIn(manifest), isGuess: !isOwn && !!manifest.image.guess }
  }
  if (found.failure.kind === 'unreachable') return { type: 'no-registry' }
  if (images.docker.ownNames.has(fullNameOf(image))) return { type: 'not-pushed' }
  return { type: found.failure.kind === 'denied' ? 'no-repository' : 'not-found' }
}

function historyOf(images: UserImages, image: string): readonly string[] {
  const prefix = `${repositoryOf(parseImageName(image))}@`
  const ofDocker = [...images.docker.versions.values()].filter(({ id }) => id.startsWith(prefix))
  const ofEditor = images.find(fullNameOf(image), undefined)
  return [...ofDocker, ...(ofEditor?.buildNumber ? [ofEditor] : [])]
    .sort((a, b) => (a.buildNumber ?? 0) - (b.buildNumber ?? 0))
    .map(digestIn)
}

export function inspectImage(sim: Simulation, images: UserImages, image: string): ImageInspection {
  const caches: { [machine: string]: string } = {}
  const unreadable: string[] = []
  for (const machine of sim.machines) {
    const store = runtimeOf(machine)?.imageStore()
    const cached = store?.manifest(image)
    if (cached) caches[machine.id] = digestIn(cached)
    if (!store) unreadable.push(machine.id)
  }
  const local = images.docker.local.get(fullNameOf(image))
  return {
    kind: 'image',
    computer: local && digestIn(local),
    registry: inRegistry(images, image),
    caches,
    unreadable,
    history: historyOf(images, image),
  }
}
