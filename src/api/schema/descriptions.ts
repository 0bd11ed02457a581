/**
 * The OpenAPI descriptions, by definition and field name. The empty field name holds the
 * description of the type itself.
 */
export type Descriptions = {
  readonly [definition: string]: { readonly [field: string]: string } | undefined
}

const none: Descriptions = {}
let load: () => Descriptions | undefined = () => undefined
/** The descriptions of API fields. Undefined until they have been read successfully. */
let loaded: Descriptions | undefined

/**
 * Sets the function that loads the descriptions of API fields. The program that hosts the engine
 * calls this. Loading is lazy and synchronous, so that the output of `kubectl explain` does not
 * depend on timing.
 */
export function setDescriptionsLoader(loader: () => Descriptions | undefined): void {
  load = loader
  loaded = undefined
}

/**
 * The descriptions, loaded on first use. Empty if no loader is set or loading fails; the next call
 * then retries.
 */
export function descriptions(): Descriptions {
  loaded ??= load()
  return loaded ?? none
}
