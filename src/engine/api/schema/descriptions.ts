import { type ImportModule, LazyModule } from '../../sim/lazy-module'
import { assert } from '../../std/assert'

/**
 * The OpenAPI descriptions, by definition and field name. The empty field name holds the
 * description of the type itself.
 */
export type Descriptions = {
  readonly [definition: string]: { readonly [field: string]: string } | undefined
}

/** Undefined for a host that has the descriptions already, or has none. */
let download: ImportModule<Descriptions> | undefined

/** The API server loads this before it serves an OpenAPI document. Empty until a host sets it. */
export const descriptionsModule = new LazyModule(() => {
  assert(download, 'the host has set no download of the descriptions')
  return download()
})
descriptionsModule.exports = {}

export const descriptions = (): Descriptions => descriptionsModule.require()

export function setDescriptions(loaded: Descriptions): void {
  descriptionsModule.exports = loaded
}

/** Defers the descriptions to their first use, for a host that has to download them. */
export function setDescriptionsDownload(start: ImportModule<Descriptions>): void {
  download = start
  descriptionsModule.exports = undefined
}
