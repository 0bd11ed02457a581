import type { KubeObject } from '#engine/api/object'
import type { ManifestDocument } from '#manifest/parse/parse-manifest'

/** One object of a manifest, with the lines of its YAML document. */
export type ReviewedObject = Pick<ManifestDocument, 'value' | 'lines'>

export interface ReviewedManifest {
  readonly text: string
  /** The objects to act on, in kubectl's order. Other documents of the text are left out. */
  readonly objects: readonly ReviewedObject[]
  /** The names of the manifest's CRDs that aren't served yet, although it has objects of their kinds. */
  readonly newDefinitions: readonly string[]
}

/** A change to a real cluster, as a kubectl command. */
export interface ReviewedWrite {
  /** kubectl's arguments. They include `-n` for a namespaced object, unless there is a `manifest`. */
  readonly args: readonly string[]
  /** The manifest for `-f -`. The review adds `-n` for the namespaces of its objects. */
  readonly manifest?: ReviewedManifest
  /** Other input for `-f -`. */
  readonly stdin?: string
  /** The object as the user edited it, if the command sends only the difference. */
  readonly edited?: KubeObject
}
