import DOMPurify from 'dompurify'
import { inertUrlPrefix } from './frame-document'

const urlAttributes = ['href', 'xlink:href', 'action', 'formaction', 'src', 'background', 'poster']

/** Removes whatever could run, and every attribute with a URL that `rewriteHtml` didn't replace. */
export function sanitize(html: string): string {
  const purifier = DOMPurify(window)
  purifier.addHook('uponSanitizeAttribute', ({ localName }, attribute) => {
    const { attrName, attrValue } = attribute
    if (!urlAttributes.includes(attrName)) return
    const isPicture = /^(src|background)$/.test(attrName) || /image$/i.test(localName)
    const isSvgReference = /(Gradient|pattern|Path)$/.test(localName)
    attribute.keepAttr = attrValue.startsWith(
      isPicture ? 'data:' : isSvgReference ? '#' : inertUrlPrefix,
    )
  })
  return purifier.sanitize(html, {
    WHOLE_DOCUMENT: true,
    // The hook is stricter than the default check, which rejects `about:`.
    ADD_URI_SAFE_ATTR: urlAttributes,
    ADD_ATTR: ['form', 'formaction', 'formmethod', 'formnovalidate', 'text', 'link'],
    FORBID_ATTR: ['autofocus', 'loading', 'srcset'],
    // This check would drop fields called "name" or "title". `rewriteHtml` protects `document`.
    SANITIZE_DOM: false,
  })
}
