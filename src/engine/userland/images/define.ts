// Helpers for defining the images of the catalogue.

import { resolveImageVersion } from '../../api/images/image-tags'
import { newLink } from '../files/node'
import { alpine } from './bases/alpine'
import type { BaseImage } from './bases/base'
import { debian, debianCodenames } from './bases/debian'
import { type CatalogueEntry, catalogueEntry, type ImageContents } from './catalogue-entry'

export type { CatalogueEntry, ImageContents }

/** An image tag, parsed into its version and variants. */
export interface ImageTag {
  readonly text: string
  /** The full version that the tag resolves to, such as `1.27.5` for `1.27`. */
  readonly version: string
  /** Whether the tag names a variant: `has('slim')` is true for `3.12-slim-trixie`. */
  has(variant: string): boolean
}

interface EntryOptions {
  readonly tags?: RegExp
  /**
   * The software version to assume for an image tag without a version number, such as `latest`,
   * unless the list of official tags provides it.
   */
  readonly version?: string
}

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
  const entry = catalogueEntry(name, megabytes, (text) => {
    const tag = parseTag(name, text, options.version)
    return withShell(`${name}:${text}`, typeof contents === 'function' ? contents(tag) : contents)
  })
  return { ...entry, tags: options.tags }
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
