/** Requests the version that an image's name means in each place. A version is a digest. */
export interface ImageRequest {
  readonly kind: 'image'
  /** As in a pod's spec. */
  readonly image: string
}

export interface ImageInspection {
  readonly kind: 'image'
  /** The version in Docker on the user's computer. Undefined if it has none. */
  readonly computer: string | undefined
  readonly registry: RegistryImage
  /** The version in each machine's cache. A machine that has none is left out. */
  readonly caches: { readonly [machine: string]: string }
  /** The machines whose cache can't be read, because their container runtime isn't running. */
  readonly unreadable: readonly string[]
  /** The versions that the user has built or tagged, oldest first. */
  readonly history: readonly string[]
}

/** What the registry has under the name, whether or not it is up. */
export type RegistryImage =
  | { readonly type: 'found'; readonly digest: string; readonly isGuess: boolean }
  | { readonly type: 'not-found' | 'no-repository' | 'no-registry' | 'not-pushed' | 'invalid-name' }
