import { useEffect, useMemo, useRef, useState } from 'react'
import type { Navigation, WebPage } from '#engine/lab/traffic/web-page'
import { type FrameContent, frameDocument } from './frame-document'
import { renderPage } from './render-page'
import { absoluteWebUrl } from './web-url'

/**
 * Shows an untrusted page. The sanitizer, the frame's Content-Security-Policy and its sandbox each
 * keep it from the playground. Keep this mounted between pages, because a new frame starts blank.
 */
export function PageView({
  page,
  onNavigate,
}: {
  page: WebPage
  onNavigate(to: Navigation): void
}) {
  const frame = useRef<HTMLIFrameElement>(null)
  const [loadCount, setLoadCount] = useState(0)
  const [shownUrl, setShownUrl] = useState<unknown>()
  const { html, notes = [], hasPasswordField, refusal } = useMemo(() => renderPage(page), [page])

  useEffect(() => {
    const content: FrameContent = { url: page.url, html }
    if (loadCount > 0) frame.current?.contentWindow?.postMessage(content, '*')
  }, [page.url, html, loadCount])

  useEffect(() => {
    const receive = ({ source, data }: MessageEvent) => {
      if (source !== frame.current?.contentWindow) return
      if (data?.shownUrl) setShownUrl(data.shownUrl)
      const url = absoluteWebUrl(data?.url)
      if (url) onNavigate(typeof data.form === 'string' ? { url, form: data.form } : { url })
    }
    window.addEventListener('message', receive)
    return () => window.removeEventListener('message', receive)
  }, [onNavigate])

  return (
    <div className="flex min-h-0 flex-1 flex-col">
      {hasPasswordField && (
        <p className="bg-amber-soft px-2 py-0.5 text-xs text-amber">
          Don't type a real password. What you send is saved and shared with this run.
        </p>
      )}
      {refusal && <p className="m-auto p-3 text-center text-sm text-muted">{refusal}</p>}
      <iframe
        ref={frame}
        title={`Page at ${page.url}`}
        aria-busy={shownUrl !== page.url}
        // Never add allow-same-origin: the playground's origin holds the user's saved work.
        sandbox="allow-scripts allow-forms"
        srcDoc={frameDocument}
        onLoad={() => setLoadCount((count) => count + 1)}
        hidden={refusal !== undefined}
        className="min-h-0 w-full flex-1"
        style={{ background: 'white', colorScheme: 'light' }}
      />
      {notes.length > 0 && (
        <p className="border-t border-line px-2 py-0.5 text-xs text-muted">{notes.join(' ')}</p>
      )}
    </div>
  )
}
