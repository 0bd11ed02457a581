// Helpers for defining the images of the catalogue.

import { resolveImageVersion } from '../../api/machinery/image-tags'
import type { FileList } from '../files/build'
import { newLink } from '../files/node'
import { alpine } from './bases/alpine'
import { type BaseImage, imageTree, once } from './bases/base'
import { debian, debianCodenames } from './bases/debian'
import type { Image } from './image'

/** An image tag, parsed into its version and variants. */
export interface ImageTag {
  readonly text: string
  /** The full version that the tag resolves to, such as `1.27.5` for `1.27`. */
  readonly version: string
  /** Whether the tag names a variant: `has('slim')` is true for `3.12-slim-trixie`. */
  has(variant: string): boolean
}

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

interface EntryOptions {
  readonly tags?: RegExp
  /**
   * The software version to assume for an image tag without a version number, such as `latest`,
   * unless the list of official tags provides it.
   */
  readonly version?: string
}

const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

/**
 * Defines a catalogue entry, such as `image('nginx', 72.1, { on: debian(), … })`. A name without a
 * registry host is on Docker Hub. `contents` may be a function of the tag.
 */
export function image(
  name: string,
  megabytes: number,
  contents: ImageContents | ((tag: ImageTag) => ImageContents),
  options: EntryOptions = {},
): CatalogueEntry {
  const repository = normalizeRepository(name)
  const images = new Map<string, Image>()
  return {
    repository,
    tags: options.tags,
    image(text) {
      const existing = images.get(text)
      if (existing) return existing
      const tag = parseTag(name, text, options.version)
      const resolvedContents = typeof contents === 'function' ? contents(tag) : contents
      const image = imageOf(repository, megabytes, withShell(`${name}:${text}`, resolvedContents))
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
  contents: ImageContents | ((tag: ImageTag) => ImageContents),
  options?: EntryOptions,
): CatalogueEntry[] {
  return names.split(/\s+/).map((name) => image(name, megabytes, contents, options))
}

/** Describes a derived image by its original, whose description then lacks what the image adds. */
export function derivedFrom(
  contents: (tag: ImageTag) => ImageContents,
): (tag: ImageTag) => ImageContents {
  return (tag) => ({ ...contents(tag), isComplete: false })
}

/** Words in the names and tags of images that aren't built on Debian, though described with it. */
const nonDebianWords: ReadonlySet<string> = new Set(
  `almalinux alpine amazonlinux archlinux azure centos cockroach confluentinc consul elasticsearch
  fedora kafka keycloak kibana lachlanevenson minio mongodb mysql opensearch oracle oraclelinux
  rockylinux timescale ubi vault`.split(/\s+/),
)

/** Makes `sh` bash in an image whose real `sh` isn't dash, and so accepts `source` and `[[`. */
function withShell(reference: string, contents: ImageContents): ImageContents {
  if (contents.on.system !== 'debian' || /^bitnami|debian|ubuntu/.test(reference)) return contents
  if (!reference.split(/[^a-z]+/).some((word) => nonDebianWords.has(word))) return contents
  return { ...contents, files: { ...contents.files, 'usr/bin/sh': newLink('bash') } }
}

function normalizeRepository(name: string): string {
  const [first = ''] = name.split('/')
  if (first.includes('.')) return name
  return name.includes('/') ? `docker.io/${name}` : `docker.io/library/${name}`
}

function parseTag(name: string, text: string, defaultVersion = '1.0.0'): ImageTag {
  const versionInTag = /\d+(\.\d+)*/.exec(text)?.[0]
  const parts = text.split('-')
  return {
    text,
    // Only Docker Hub's official images, whose names contain no slash, have a list of known
    // versions.
    version:
      (name.includes('/') ? undefined : resolveImageVersion(name, text)) ??
      versionInTag ??
      defaultVersion,
    has: (variant) => parts.some((part) => part.replace(/[\d.]+$/, '') === variant),
  }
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

/**
 * Returns the base image that a tag names: an Alpine release or a Debian codename. Returns
 * `defaultBase` if the tag names neither.
 */
export function baseOf(tag: ImageTag, defaultBase: BaseImage = debian()): BaseImage {
  const release = /alpine(\d+\.\d+)?/.exec(tag.text)
  if (release) return alpine(release[1])
  const codename = debianCodenames.find((name) => tag.text.includes(name))
  return codename ? debian(codename) : defaultBase
}
