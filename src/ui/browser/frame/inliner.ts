import type { WebResource } from '#engine/lab/traffic/web-page'
import { limitedCounter } from '../../base/html/limits'
import { dataUrlOf, decodeBody } from './content-type'
import { absoluteWebUrl } from './web-url'

// Every closing delimiter is optional, so that no match fails late and the scan stays linear.
const cssTokens =
  /\/\*.*?(?:\*\/|$)|\\.|"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|'[^'\\\n]*(?:\\.[^'\\\n]*)*'?|@import\s*(?:url\(\s*)?("[^"]*"?|'[^']*'?|[^);]*)\s*\)?([^;]*);?|url\(\s*("[^"]*"?|'[^']*'?|[^)]*)\s*\)?|(image-set\()/gis

const unquote = (text: string) => text.trim().replace(/^["']|["']$/g, '')
const keyOf = (reference: string, base?: string) => absoluteWebUrl(reference, base)?.split('#')[0]

/** Replaces one page's references to pictures and styles with their content. */
export class Inliner {
  /** The references that have no resource. */
  readonly missing = new Set<string>()
  hasCircularImport = false
  readonly countCharacters = limitedCounter('characters, counting each use of a picture or style')
  readonly #countSheets = limitedCounter('style sheets, counting each use')
  readonly #countUses = limitedCounter('uses of pictures and styles')
  readonly #openSheets = new Set<WebResource>()
  readonly #resources: ReadonlyMap<string | undefined, WebResource>

  constructor(resources: readonly WebResource[]) {
    this.#resources = new Map(resources.map((resource) => [keyOf(resource.url), resource]))
  }

  /** Returns a `data:` URL, which is empty if the picture didn't load. */
  inlinePicture(reference: string, base: string): string {
    if (/^data:/i.test(reference)) return reference
    const resource = reference && this.#find(reference, base)
    return resource ? dataUrlOf(resource) : 'data:,'
  }

  /** Returns the sheet's CSS. As in browsers, a sheet that imports itself is applied once. */
  inlineSheet(reference: string, base: string): string {
    this.#countSheets(1)
    const sheet = this.#find(reference, base)
    if (!sheet) return ''
    if (this.#openSheets.has(sheet)) {
      this.hasCircularImport = true
      return ''
    }
    this.#openSheets.add(sheet)
    const css = this.inlineCss(decodeBody(sheet), sheet.url)
    this.#openSheets.delete(sheet)
    return css
  }

  inlineCss(css: string, base: string): string {
    return css.replace(cssTokens, (token, sheet, conditions, picture, imageSet) => {
      if (sheet !== undefined) return wrapImport(this.inlineSheet(unquote(sheet), base), conditions)
      // Any string in this function is a URL. An unknown function invalidates the declaration.
      if (imageSet) return 'unsupported('
      if (picture === undefined || /^["']?(#|data:)/i.test(picture)) return token
      return `url("${this.inlinePicture(unquote(picture), base)}")`
    })
  }

  #find(reference: string, base: string): WebResource | undefined {
    this.#countUses(1)
    const key = keyOf(reference, base)
    const resource = key ? this.#resources.get(key) : undefined
    this.countCharacters(base.length + (resource?.body.length ?? 0))
    if (!resource) this.missing.add(key ?? reference)
    return resource
  }
}

/** Applies the layer, the feature query and the media query of an `@import` to its rules. */
function wrapImport(css: string, conditions: string): string {
  const [, layer, name = '', supports, media] =
    /^\s*(layer(?:\(([^)]*)\))?)?\s*(?:supports(\((?:[^()]|\([^()]*\))*\)))?\s*([^{}]*)/i.exec(
      conditions,
    )!
  return [
    layer && `@layer ${name}`,
    supports && `@supports ${supports}`,
    media && `@media ${media}`,
  ]
    .filter(Boolean)
    .reduce<string>((rules, atRule) => `${atRule}{${rules}}`, css)
}
