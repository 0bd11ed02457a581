import { resolveImageVersion } from '../../api/machinery/image-tags'
import type { FileList } from '../files/build'
import { alpine } from './bases/alpine'
import { type Base, imageTree, once } from './bases/base'
import { debian, debianCodenames } from './bases/debian'
import type { Image } from './image'

/** What the tag of an image says of it. */
export interface Tag {
  readonly text: string
  /** In full: `1.27.5`. */
  readonly version: string
  /** `tag.has('slim')` for `3.12-slim-trixie`. */
  has(flavour: string): boolean
}

type Settings = Partial<
  Omit<Image, 'repository' | 'tags' | 'sizeBytes' | 'base' | 'system' | 'files'>
>

export interface Contents extends Settings {
  readonly on: Base
  readonly files?: FileList
  /** Lines of `/etc/passwd` beyond the base's; each brings a group of its own name. */
  readonly users?: readonly string[]
  /** Compressed, where the tag makes a difference. */
  readonly megabytes?: number
}

/** An entry of the catalogue. */
export interface Description {
  readonly repository: string
  readonly tags: RegExp | undefined
  /** One image for each tag that is asked for. */
  image(tag: string): Image
}

interface More {
  readonly tags?: RegExp
  /** What its newest tag stands for, where no list tells. */
  readonly version?: string
}

const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

/**
 * `image('nginx', 72.1, { on: debian(), … })`: names without a host are Docker Hub's. `contents`
 * may depend on the tag.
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

/** The same contents under several names, such as an old registry's and its successor's. */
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
    // Only official images have lists of their versions, and names without a slash.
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
    // Not all round numbers: sizes look like sizes.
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

/** What an official image is built on, as its tag says: Alpine of some release, or Debian. */
export function baseOf(tag: Tag, usual: Base = debian()): Base {
  const release = /alpine(\d+\.\d+)?/.exec(tag.text)
  if (release) return alpine(release[1])
  const codename = debianCodenames.find((name) => tag.text.includes(name))
  return codename ? debian(codename) : usual
}
