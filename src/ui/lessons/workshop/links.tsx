import { Image } from 'lucide-react'
import { type MouseEvent, type ReactNode, useMemo, useState } from 'react'
import { fromByteArray } from '#engine/std/bytes'
import { parseHttpUrl } from '#hosts/worker/download/route'
import { isMarkdown, isPicture } from '#teaching/workshops/format/files'
import { percentDecoded, resolveLink } from '#teaching/workshops/format/links'
import { portSelectorUrl } from '#teaching/workshops/format/workshop'
import { homePath } from '#teaching/workshops/play/install'
import { Button } from '../../base/controls/button'
import { openBrowser } from '../../commands/browser/browser-commands'
import { isSimulatedUrl } from '../../commands/browser/simulated-url'
import { openFile } from './files'
import { presentOf, readingStore, useReading } from './reading'

/** Leads to a page, a file in the editor, the simulated browser or another site. Anything else is text. */
export function Link({
  url,
  children,
}: {
  readonly url: string | undefined
  readonly children: ReactNode
}) {
  const { run, workshop, path, goTo } = useReading()
  if (!url) return children
  if (url === portSelectorUrl) return <PortSelector>{children}</PortSelector>
  const file = resolveLink(workshop, path, url)
  const page = workshop.pages.findIndex((one) => one.path === file)
  const inner = (follow: () => unknown) => {
    const onClick = (event: MouseEvent) => {
      event.preventDefault()
      follow()
    }
    return (
      // biome-ignore lint/a11y/useValidAnchor: it navigates, and a button wouldn't wrap with its sentence
      <a href="#" onClick={onClick}>
        {children}
      </a>
    )
  }
  if (page >= 0) return inner(() => goTo(page, percentDecoded(url.split('#')[1] ?? '')))
  if (file && !isMarkdown(file) && !isPicture(file))
    return inner(() => openFile(presentOf(run), homePath(workshop, file)))
  if (isSimulatedUrl(run.present, url)) return inner(() => openBrowser(presentOf(run), url))
  const outside = /^https?:\/\//i.test(url) && parseHttpUrl(url)
  if (!outside) return children
  // An Ingress may have taken this host since the page was rendered.
  const onClick = (event: MouseEvent) => {
    if (!isSimulatedUrl(run.present, url)) return
    event.preventDefault()
    openBrowser(presentOf(run), url)
  }
  return (
    <a href={outside.href} target="_blank" rel="noreferrer" onClick={onClick}>
      {children}
    </a>
  )
}

/** Asks for a port of the first machine, and opens it in the simulated browser. */
function PortSelector({ children }: { readonly children: ReactNode }) {
  const { run } = useReading()
  const [port, setPort] = useState('')
  const isValid = /^[1-9]\d*$/.test(port) && Number(port) <= 65_535
  const open = () => isValid && openBrowser(presentOf(run), `http://localhost:${port}`)
  return (
    <span className="inline-flex flex-wrap items-center gap-1.5">
      {children}
      <input
        className="h-7 w-18 field px-2 font-mono text-[13px]"
        aria-label="Port"
        placeholder="Port"
        inputMode="numeric"
        value={port}
        onChange={({ target }) => setPort(target.value.trim())}
        onKeyDown={({ key }) => key === 'Enter' && open()}
      />
      <Button disabled={!isValid} onClick={open}>
        Open
      </Button>
    </span>
  )
}

interface PictureProps {
  readonly url: string
  readonly alt: string
  readonly width: number | undefined
}

/** A picture from another site loads only after a click, because the request shows who reads the page. */
export function Picture({ url, alt, width }: PictureProps) {
  const { run, workshop, path } = useReading()
  const own = useMemo(() => {
    const file = resolveLink(workshop, path, url)
    if (!file || !isPicture(file)) return /^data:image\//.test(url) ? url : undefined
    // An SVG at a blob's URL would have the page's origin, if the user opened it in a tab.
    const type = file
      .replace(/.*\./, '')
      .toLowerCase()
      .replace('svg', 'svg+xml')
      .replace('jpg', 'jpeg')
    return `data:image/${type};base64,${btoa(fromByteArray(workshop.files.get(file)!))}`
  }, [workshop, path, url])
  const remote = !own && /^https?:\/\//i.test(url) ? parseHttpUrl(url) : undefined
  const isAllowed = readingStore.use(
    ({ pictureHosts }) => remote && pictureHosts.includes(remote.host),
  )
  const [hasFailed, setHasFailed] = useState(false)
  if (hasFailed || (!own && !remote))
    return <span className="text-muted">[Picture unavailable: {alt || url.slice(0, 100)}]</span>
  if (!remote || isAllowed)
    return (
      <img
        src={own ?? remote?.href}
        alt={alt}
        width={width}
        referrerPolicy="no-referrer"
        onError={() => setHasFailed(true)}
      />
    )
  const allow = (event: MouseEvent) => {
    // The picture may be inside a link.
    event.preventDefault()
    event.stopPropagation()
    readingStore(run).setState(({ pictureHosts }) => ({
      pictureHosts: [...pictureHosts, remote.host],
    }))
  }
  return (
    <Button icon={Image} className="max-w-full font-normal text-muted" title={alt} onClick={allow}>
      <span className="truncate">Load pictures from {remote.host}</span>
    </Button>
  )
}
