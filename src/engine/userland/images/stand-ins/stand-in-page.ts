// The page that a browser gets from a server whose real program or interface isn't simulated.

import type { ServiceCall } from '../../../lab/calls/call'
import { findCalls } from '../../../lab/calls/find-calls'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Computer } from '../../shell/process'
import { recordPlaceholder } from '../servers/gaps'
import { escapeHtml, textResponse } from '../servers/http'
import { tagColor } from './tag-color'

interface PageOptions {
  /** The response for other clients, whose status the page keeps. */
  readonly plain: HttpResponse
  /** What isn't simulated or, with a 5xx status, why the request failed. */
  readonly note?: string
}

const style = `body{margin:0;font:14px/1.4 system-ui,sans-serif;background:#fff;color:#1f2937;overflow-wrap:anywhere}
header,main{padding:6px 14px}h1,p{margin:0}h1{font-size:22px;line-height:1.2}
h1 small{float:right;margin:2px 0 0 8px;padding:2px 9px;border:1px solid;border-radius:12px;font-size:13px}
.failure{color:#b91c1c;font-weight:600}`

/** Returns the stand-in's page if the request's Accept header names HTML, and otherwise `plain`. */
export function standInResponse(
  computer: Computer,
  request: HttpRequest,
  { plain, note = "Kubarium doesn't run this image's real program." }: PageOptions,
): HttpResponse {
  recordPlaceholder(computer, request)
  if (!/\btext\/html\b/i.test(request.headers.accept ?? '')) return plain
  const { declared, hostname, standIn } = computer
  const { image = 'unknown', pod = hostname } = declared ?? {}
  const [reference = '', digest] = image.split('@')
  const [name, tag] = reference.slice(reference.lastIndexOf('/') + 1).split(':')
  const version = tag ?? digest?.slice(0, 'sha256:'.length + 12) ?? 'latest'
  const title = escapeHtml(`${name}${digest && !tag ? '@' : ':'}${version}`)
  const [background, color] = tagColor(version)
  const calls = standIn ? findCalls(standIn.caller, standIn.services()) : []
  const html = `<!DOCTYPE html>
<html lang="en">
<head><meta charset="utf-8"><title>${title} (stand-in)</title><style>${style}</style></head>
<body>
<header style="background:${background};color:${color}">
<h1><small>Stand-in</small> ${title}</h1>
<p>Pod <b>${escapeHtml(pod)}</b></p>
</header>
<main>
<p${plain.status >= 500 ? ' class="failure"' : ''}>${escapeHtml(note)}</p>
${calls.length > 0 ? `<p><b>Calls</b> ${escapeHtml(calls.map(callText).join(', '))}</p>` : ''}
<p><b>Image</b> ${escapeHtml(image)}</p>
</main>
</body>
</html>
`
  return textResponse(html, plain.status)
}

export const noInterfaceNote = "Kubarium doesn't simulate this app's web interface."

function callText({ host, port, isOptional, source, target }: ServiceCall): string {
  const address = port === undefined ? host : `${host}:${port}`
  if (target.type === 'not simulated') return `${address} (not simulated)`
  const marks = [source.type !== 'annotation' && 'guessed', isOptional && 'optional'].filter(
    Boolean,
  )
  return marks.length > 0 ? `${address} (${marks.join(', ')})` : address
}
