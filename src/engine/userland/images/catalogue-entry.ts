// Builds the images of one repository. The engine's first script needs this for the cluster's own
// images, so it must not import the list of official tags, as `define.ts` does.

import type { FileList } from '../files/build'
import { defaultPath } from '../shell/execute'
import { type BaseImage, imageTree, once } from './bases/base'
import type { Image } from './image'

type ImageSettings = Partial<Omit<Image, 'repository' | 'sizeBytes' | 'base' | 'system' | 'files'>>

/** The definition of an image: its base image, the files that it adds, and its configuration. */
export interface ImageContents extends ImageSettings {
  /** The base image that the image is built on. */
  readonly on: BaseImage
  readonly files?: FileList
  /**
   * Lines to append to the base image's `/etc/passwd`. Each user also gets a group of the same
   * name.
   */
  readonly users?: readonly string[]
  /**
   * The image's compressed size, if it depends on the tag. Overrides the size that is passed to
   * `image`.
   */
  readonly megabytes?: number
}

/** An entry of the image catalogue: one repository. */
export interface CatalogueEntry {
  readonly repository: string
  /**
   * Matches the tags that exist in the repository. Undefined means that every tag exists. Ignored
   * for Docker Hub's official images, which have a list of tags.
   */
  readonly tags: RegExp | undefined
  /** Returns the image for a tag. Repeated calls with the same tag return the same object. */
  image(tag: string): Image
}

/** Defines a repository in which every tag exists. */
export function catalogueEntry(
  name: string,
  megabytes: number,
  contentsOf: (tag: string) => ImageContents,
): CatalogueEntry {
  const repository = normalizeRepository(name)
  const images = new Map<string, Image>()
  return {
    repository,
    tags: undefined,
    image(tag) {
      const image = images.get(tag) ?? imageOf(repository, megabytes, contentsOf(tag))
      images.set(tag, image)
      return image
    },
  }
}

function normalizeRepository(name: string): string {
  const [first = ''] = name.split('/')
  if (first.includes('.')) return name
  return name.includes('/') ? `docker.io/${name}` : `docker.io/library/${name}`
}

function imageOf(repository: string, megabytes: number, contents: ImageContents): Image {
  const { on, files = {}, users = [], megabytes: sizeMegabytes = megabytes, ...settings } = contents
  const accountFiles: FileList =
    users.length === 0
      ? {}
      : {
          'etc/passwd': on.passwd + users.map((user) => `${user}\n`).join(''),
          'etc/group': on.group + users.map(groupOf).join(''),
        }
  const addsNoFiles = users.length === 0 && Object.keys(files).length === 0
  return {
    repository,
    // Add a few deterministic bytes, so that the image size is not an unrealistically round number.
    sizeBytes: Math.round(sizeMegabytes * 1_000_000) + ((repository.length * 7919) % 9973),
    base: on.name,
    entrypoint: [],
    cmd: [],
    ...settings,
    variables: { PATH: defaultPath, ...settings.variables },
    ...(on.system ? { system: on.system } : {}),
    files: addsNoFiles
      ? on.files
      : once(() => imageTree({ ...accountFiles, ...files }, on.files())),
  }
}

function groupOf(user: string): string {
  const [name, , , gid] = user.split(':')
  return `${name}:x:${gid}:\n`
}
