// Helpers for defining the images of the catalogue.
import { resolveImageVersion } from '../../api/machinery/image-tags'
import type { FileList } from '../files/build'
import { alpine } from './bases/alpine'
import { type Base, imageTree, once } from './bases/base'
import { debian, debianCodenames } from './bases/debian'
import type { Image } from './image'

/** An image tag, parsed into its version and variants. */
export interface Tag {
  readonly text: string
  /** The full version that the tag resolves to, such as `1.27.5` for `1.27`. */
  readonly version: string
  /** Whether the tag names a variant: `has('slim')` is true for `3.12-slim-trixie`. */
  has(flavour: string): boolean
}

type Settings = Partial<
  Omit<Image, 'repository' | 'tags' | 'sizeBytes' | 'base' | 'system' | 'files'>
>

/** The definition of an image: its base image, the files that it adds, and its configuration. */
export interface Contents extends Settings {
  /** The base image that the image is built on. */
  readonly on: Base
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
export interface Description {
  readonly repository: string
  /**
   * Matches the tags that exist. Undefined if any tag exists. Ignored for official images, which
   * have a list of tags.
   */
  readonly tags: RegExp | undefined
  /** Returns the image for a tag. Repeated calls with the same tag return the same object. */
  image(tag: string): Image
}

interface More {
  readonly tags?: RegExp
  /**
   * The version for a tag that contains none, such as `latest`, if no list of official tags
   * provides it.
   */
  readonly version?: string
}

const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

/**
 * Defines a catalogue entry, such as `image('nginx', 72.1, { on: debian(), … })`. A name without a
 * registry host is on Docker Hub. `contents` may be a function of the tag.
 */
export function image(
  name: string,
  megabytes: number,
  contents: Contents | ((tag: Tag) => Contents),
  more: More = {},
): Description {
  const repository = repositoryNamed(name)
  const images = new Map<string, Image>()
  return {
    repository,
    tags: more.tags,
    image(text) {
      const known = images.get(text)
      if (known) return known
      const tag = tagOf(name, text, more.version)
      const given = typeof contents === 'function' ? contents(tag) : contents
      const image = imageOf(repository, megabytes, given)
      images.set(text, image)
      return image
    },
  }
}

/**
 * Defines the same image under several space-separated names, such as those in an old registry and
 * in its successor.
 */
export function images(
  names: string,
  megabytes: number,
  contents: Contents | ((tag: Tag) => Contents),
  more?: More,
): Description[] {
  return names.split(/\s+/).map((name) => image(name, megabytes, contents, more))
}

function repositoryNamed(name: string): string {
  const [first = ''] = name.split('/')
  if (first.includes('.')) return name
  return name.includes('/') ? `docker.io/${name}` : `docker.io/library/${name}`
}

function tagOf(name: string, text: string, newest = '1.0.0'): Tag {
  const inTag = /\d+(\.\d+)*/.exec(text)?.[0]
  const parts = text.split('-')
  return {
    text,
    // Only official images have a list of versions. Their names contain no slash.
    version: (name.includes('/') ? undefined : resolveImageVersion(name, text)) ?? inTag ?? newest,
    has: (flavour) => parts.some((part) => part.replace(/[\d.]+$/, '') === flavour),
  }
}

function imageOf(repository: string, megabytes: number, contents: Contents): Image {
  const { on, files = {}, users = [], megabytes: own = megabytes, ...settings } = contents
  const added: FileList =
    users.length === 0
      ? {}
      : {
          'etc/passwd': on.passwd + users.map((user) => `${user}\n`).join(''),
          'etc/group': on.group + users.map(groupOf).join(''),
        }
  const isPlain = users.length === 0 && Object.keys(files).length === 0
  return {
    repository,
    // Add a few deterministic bytes, so that the image size is not an unrealistically round number.
    sizeBytes: Math.round(own * 1_000_000) + ((repository.length * 7919) % 9973),
    base: on.name,
    entrypoint: [],
    cmd: [],
    ...settings,
    variables: { PATH: usualPath, ...settings.variables },
    ...(on.system ? { system: on.system } : {}),
    files: isPlain ? on.files : once(() => imageTree({ ...added, ...files }, on.files())),
  }
}

function groupOf(user: string): string {
  const [name, , , gid] = user.split(':')
  return `${name}:x:${gid}:\n`
}

/**
 * Returns the base image that a tag names: an Alpine release or a Debian codename. Returns
 * `defaultBase` if the tag names neither.
 */
export function baseOf(tag: Tag, usual: Base = debian()): Base {
  const release = /alpine(\d+\.\d+)?/.exec(tag.text)
  if (release) return alpine(release[1])
  const codename = debianCodenames.find((name) => tag.text.includes(name))
  return codename ? debian(codename) : usual
}
