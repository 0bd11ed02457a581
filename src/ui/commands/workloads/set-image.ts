import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Session } from '../../session/owners/session'
import { kubectl } from '../kubectl'
import { changeTemplate } from './rollout'
import { kubectlName, objectOf, type Workload, workloadArgs } from './workload'

/** A container in a workload's pod template, and its image. */
export interface ContainerImage {
  readonly container: string
  readonly image: string
}

export function containerImages(session: Session, workload: Workload): readonly ContainerImage[] {
  const object = objectOf(session, workload) as Deployment | undefined
  const containers = object?.spec?.template?.spec?.containers ?? []
  return containers.map(({ name, image = '' }) => ({ container: name, image }))
}

/** Runs `kubectl set image`, with an Undo that restores the previous template. */
export async function setImage(
  session: Session,
  workload: Workload,
  { container, image }: ContainerImage,
): Promise<void> {
  await changeTemplate(session, workload, {
    text: `${kubectlName(workload)} image updated to ${image}`,
    apply: () =>
      kubectl(session, ['set', 'image', ...workloadArgs(workload), `${container}=${image}`]),
  })
}

/**
 * Splits an image reference: `docker.io/library/nginx:1.27@sha256:…` → `docker.io/library/nginx`
 * and `1.27`.
 */
export function splitImage(image: string): { readonly repository: string; readonly tag: string } {
  const [name = ''] = image.split('@')
  const colon = name.lastIndexOf(':')
  if (colon <= name.lastIndexOf('/')) return { repository: name, tag: '' }
  return { repository: name.slice(0, colon), tag: name.slice(colon + 1) }
}

/**
 * A repository's short name among Docker Hub's official images: `nginx`. Undefined for any other
 * repository.
 */
export function officialName(repository: string): string | undefined {
  return /^(?:(?:docker\.io\/)?library\/)?(?<name>[^/]+)$/.exec(repository)?.groups?.name
}
