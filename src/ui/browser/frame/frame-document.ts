// The one document that the frame loads. Pages arrive as messages and replace its content, so a
// new page neither flickers nor enters the real browser's history.
import type { Navigation } from '#engine/lab/traffic/web-page'

/** Precedes the URL of each link and form, so that the real browser can't follow it. */
export const inertUrlPrefix = 'about:blank#'

export interface FrameContent {
  readonly url: string
  readonly html: string
}

/** Runs in the frame, from its source text, so it can use nothing else in this module. */
function showPages(): void {
  let shownUrl = ''
  let latest: FrameContent
  const defaultStyle = document.querySelector('style')!
  const isShown = (url: string) => url.split('#')[0] === shownUrl.split('#')[0]
  const scrollToFragment = (url: string) => {
    const { hash } = new URL(url)
    const target = [...document.querySelectorAll('[id], a[name]')].find((element) => {
      const name = element.getAttribute('id') ?? element.getAttribute('name')
      return hash && new URL(`about:blank#${name}`).hash === hash
    })
    if (target) target.scrollIntoView()
    else if (/^(#top)?$/i.test(hash)) scrollTo(0, 0)
  }
  const show = async (content: FrameContent) => {
    latest = content
    const parsed = new DOMParser().parseFromString(`<!doctype html>${content.html}`, 'text/html')
    const root = document.importNode(parsed.documentElement, true)
    const loads = [...root.querySelectorAll('img')].map((picture) => {
      picture.decoding = 'sync'
      return (
        picture.complete ||
        new Promise((done) => Object.assign(picture, { onload: done, onerror: done }))
      )
    })
    await Promise.all(loads)
    if (content !== latest) return
    const [left, top] = content.url === shownUrl ? [scrollX, scrollY] : [0, 0]
    document.documentElement.replaceWith(root)
    document.head.prepend(defaultStyle)
    scrollTo({ left, top, behavior: 'instant' })
    if (content.url !== shownUrl) scrollToFragment(content.url)
    shownUrl = content.url
    parent.postMessage({ shownUrl }, '*')
  }
  addEventListener('message', ({ source, data }) => source === parent && void show(data))
  const send = (to: Navigation) => parent.postMessage(to, '*')
  const urlIn = (inertUrl: string | null) => inertUrl?.slice(inertUrl.indexOf('#') + 1)
  const closest = ({ target }: Event, selector: string) =>
    target instanceof Element ? Element.prototype.closest.call(target, selector) : null
  const followLink = (event: MouseEvent) => {
    const link = closest(event, ':any-link')
    if (!link) return
    event.preventDefault()
    const url = urlIn(link.getAttribute('href'))
    if (!url || event.button > 1) return
    if (url.includes('#') && isShown(url)) scrollToFragment(url)
    else send({ url })
  }
  addEventListener('click', followLink)
  addEventListener('auxclick', followLink)
  addEventListener('submit', (event) => {
    const { target, submitter } = event
    const setting = (name: string) =>
      submitter?.getAttribute(`form${name}`) ?? Element.prototype.getAttribute.call(target, name)
    event.preventDefault()
    const [url, method] = [urlIn(setting('action')), setting('method')?.toLowerCase()]
    if (!url || method === 'dialog') return
    const fields = [...new FormData(target as HTMLFormElement, submitter)] as string[][]
    const form = `${new URLSearchParams(fields)}`.replace(/(%0D)?%0A/g, '%0D%0A')
    send(method === 'post' ? { url, form } : { url: new URL(`?${form}`, url).href })
  })
  // An SVG picture could run its scripts in a tab of its own, and a drop would navigate.
  addEventListener('contextmenu', (event) => {
    if (closest(event, ':any-link, img, image, [type=image]')) event.preventDefault()
  })
  for (const type of ['dragstart', 'drop'])
    addEventListener(type, (event) => event.preventDefault())
}

const policy =
  "default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; form-action 'none'; base-uri 'none'"

/** The policy follows our script, so it needs to allow none. It outlasts its element. */
export const frameDocument = `<!doctype html>
<style>body{max-width:100%}[data-masked]{-webkit-text-security:disc}a,img{-webkit-touch-callout:none}</style>
<script>(${showPages})()</script>
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta http-equiv="X-DNS-Prefetch-Control" content="off">`
