// Installs jsdom, and the browser APIs that the page needs and jsdom lacks. There is no layout, CSS or
// painting: a test of those is a journey.
import type { ManifestReply, ManifestRequest } from '#manifest/protocol'
import 'fake-indexeddb/auto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { builtinEnvironments } from 'vitest/runtime'
import { LocksFixture } from '../../ui/session/runs/locks-fixture'
import { installPageTime } from './page-time'

/** Every element has this size, which is about the stage's in a window of 1280×720. */
const elementSize = { width: 940, height: 580 }
/** The width of every character, at the font size in which the page measures text. */
const characterWidth = 55

// jsdom's `Blob` and `File` can't be streamed or read with `text()`, so Node's are restored below.
const { Blob, File, URL } = globalThis
// With `environment: 'jsdom'`, Vitest would compile the engine again instead of using the cache of
// the other projects.
await builtinEnvironments.jsdom.setup(globalThis, {})
installPageTime()

function matchMedia(query: string) {
  const widthMax = /max-width: (\d+)px/.exec(query)?.[1]
  const add = (listener: () => void) => addEventListener('resize', listener)
  const remove = (listener: () => void) => removeEventListener('resize', listener)
  return {
    get matches() {
      return widthMax ? innerWidth <= Number(widthMax) : query.includes('reduced-motion: reduce')
    },
    addEventListener: (_type: string, listener: () => void) => add(listener),
    removeEventListener: (_type: string, listener: () => void) => remove(listener),
    addListener: add,
    removeListener: remove,
  }
}

/** Node's compression streams use the thread pool, which `passPageTime` can't wait for. */
const synchronousStream = (convert: (bytes: Buffer) => Buffer) =>
  class extends TransformStream<Uint8Array, Uint8Array> {
    constructor() {
      const chunks: Uint8Array[] = []
      super({
        transform: (chunk) => void chunks.push(chunk),
        flush: (controller) => controller.enqueue(convert(Buffer.concat(chunks))),
      })
    }
  }

/** The receivers of the manifest workers' replies. A request's ID in this thread is its index here. */
const receivers: ((reply: ManifestReply) => void)[] = []

/** Runs the manifest worker's script in this thread, where its `self` is the window. */
class ManifestWorker {
  onmessage: ((event: { readonly data: unknown }) => void) | undefined

  async postMessage({ id, query }: ManifestRequest): Promise<void> {
    await import('../../ui/commands/manifest/manifest.worker')
    const data = { id: receivers.length, query }
    receivers.push((reply) => this.onmessage?.({ data: { ...reply, id } }))
    self.postMessage = (reply: ManifestReply) => receivers[reply.id]?.(reply)
    self.onmessage?.(new MessageEvent('message', { data }))
  }

  terminate(): void {
    this.onmessage = undefined
  }
}

/** Never calls its callback, because no element moves or changes its size. */
class LayoutObserver {
  observe() {}
  unobserve() {}
  disconnect() {}
}

const computeStyle = getComputedStyle
/** One entry per tag name, hidden or not. Without it, computing styles takes a quarter of a test. */
const styleCache = new Map<string, CSSStyleDeclaration>()
/** Only an element in the document has a style. No query finds one in a shadow root. */
const samples = document.head
  .appendChild(document.createElement('div'))
  .attachShadow({ mode: 'closed' })

/** The browser's default style for an element. Of its inline style, only `display: none` counts. */
function defaultStyleOf({ localName, hidden, style }: HTMLElement): CSSStyleDeclaration {
  const isHidden = Boolean(hidden) || style.display === 'none'
  const key = `${localName} ${isHidden}`
  if (!styleCache.has(key)) {
    const sample = samples.appendChild(document.createElement(localName))
    if (isHidden) sample.style.display = 'none'
    styleCache.set(key, computeStyle(sample))
  }
  return styleCache.get(key)!
}

// d3-zoom, which pans the stage, throws on user-event's `mousedown`, because it has no `view`.
addEventListener(
  'mousedown',
  (event) => {
    if ((event.target as Element).closest('.react-flow__pane')) event.stopPropagation()
  },
  { capture: true },
)

Object.assign(globalThis, {
  Blob,
  File,
  URL,
  matchMedia,
  getComputedStyle: defaultStyleOf,
  Worker: ManifestWorker,
  CompressionStream: synchronousStream(deflateRawSync),
  DecompressionStream: synchronousStream(inflateRawSync),
  CSS: { escape: (text: string) => text.replace(/[^\w-]/g, '\\$&') },
  ResizeObserver: LayoutObserver,
  IntersectionObserver: LayoutObserver,
  OffscreenCanvas: class {
    getContext = () => ({
      measureText: (text: string) => ({ width: text.length * characterWidth }),
    })
  },
})
Object.assign(navigator, { locks: new LocksFixture() })
Object.assign(Element.prototype, { scrollIntoView() {}, scrollTo() {}, setPointerCapture() {} })
Object.assign(Range.prototype, { getBoundingClientRect: () => new DOMRect() })
Object.assign(HTMLCanvasElement.prototype, {
  getContext: () => null,
  transferControlToOffscreen: () => ({ getContext: () => null }),
})
Object.defineProperties(HTMLElement.prototype, {
  clientWidth: { value: elementSize.width },
  offsetWidth: { value: elementSize.width },
  clientHeight: { value: elementSize.height },
  offsetHeight: { value: elementSize.height },
})
