// A part of the journey in `engines.ts`. Its drivers can't read a sandboxed frame, so each page has
// one control that covers it, and the frame's title shows where that control led.
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect } from '@playwright/test'
import { pageFiles } from '../src/hosts/server/page-files'
import { root } from '../src/tools/project-files.mjs'
import type { Tab } from './tab'

/** The strictest policy that docs/teach/hosting.md allows. */
const hostPolicy =
  "default-src 'self'; script-src 'self' 'unsafe-inline' 'wasm-unsafe-eval'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self' data:"

const terminal = '[data-testid="terminal-screen"]'
const panel = '[data-testid="browser"]'
const frameAt = (path: string) => `${panel} iframe[title$="${path}"][aria-busy="false"]`
const script = "top.postMessage('ran','*')"
const cover = '#cover{position:fixed;inset:0;width:100%;height:100%}'

/** What the frame's policy blocks even without the sanitizer. */
const scriptsAndLoads = (outside: string) => `<body onclick="${script}"><script>${script}</script>
<img src=${outside} srcset=${outside} onerror="${script}"><img src=/leak>
<svg onload="${script}"><script>${script}</script><image href="${outside}"/></svg>
<link rel=stylesheet href=${outside}><video poster=${outside}></video>
<style>@\\69mport "${outside}"; @font-face{font-family:f;src:url(${outside})}
body{font-family:f;background:\\75rl(${outside}),\\75rl(/leak)}</style>Text`

function installCommand(outside: string): string {
  const files = {
    'cover.css': cover,
    rest: `<link rel=stylesheet href=cover.css>${scriptsAndLoads(outside)}
      <meta http-equiv=refresh content="0;url=${outside}"><link rel=preconnect href=${outside}>
      <link rel=prefetch href=${outside}><iframe src=${outside}></iframe><embed src=${outside}>`,
    'link.html': `<a id=cover href=get.html target=_top ping=${outside}></a>`,
    'get.html': `<form action=post.html><input id=cover name=name>
      <a href="javascript:${script}">Run</a><button name=action value=go></button></form>`,
    'post.html': '<form method=post><input id=cover name=a></form>',
    'out.html': `<base href=${outside}><style>${cover}</style><form action=a><button id=cover></button></form>`,
  }
  const writes = Object.entries(files).map(
    ([name, text]) => `echo ${btoa(text)} | base64 -d >${name}`,
  )
  const inPod = `cd /usr/share/nginx/html; ${writes.join('; ')}; for f in *.html; do cat rest >>$f; done`
  return `for p in $(kubectl get pod -o name); do kubectl exec $p -- sh -c '${inPod}'; done`
}

/** Pastes the line, because typing it would take seconds. */
async function enter(tab: Tab, line: string): Promise<void> {
  await tab.click(terminal)
  await tab.call((text) => {
    const paste = Object.assign(new Event('paste'), { clipboardData: { getData: () => text } })
    document.activeElement?.dispatchEvent(paste)
  }, line)
  await tab.typeLine('')
}

async function browse(tab: Tab, site: string, outside: string): Promise<void> {
  const open = 'xdg-open $(minikube service welcome --url)'
  await tab.driver.goto(site)
  await tab.expect(['[data-testid="visitors"]', 'All succeed'])
  await tab.click('[data-testid="terminal-toggle"]')
  await tab.expect([terminal, '$'])
  const historyLength = await tab.call(() => {
    addEventListener(
      'message',
      ({ data }) => data === 'ran' && reportError(new Error('A script ran')),
    )
    return history.length
  })
  await enter(tab, `${installCommand(outside)}; ${open}/link.html`)
  await tab.expect([panel, "scripts don't run"])
  await tab.click(frameAt('/link.html'))
  await tab.click(frameAt('/get.html'))
  await tab.driver.press([['a'], ['Tab'], ['Enter'], ['Tab'], ['Enter']])
  await tab.click(frameAt('/post.html?name=a&action=go'))
  await tab.typeLine('b')
  await tab.expect(`${panel}[data-status="405"]`)

  const unsanitized = { url: outside, html: scriptsAndLoads(outside) }
  await tab.call((content) => frames[0]?.postMessage(content, '*'), unsanitized)
  await tab.click(`${panel} iframe[aria-busy="true"]`)

  await enter(tab, `${open}/out.html`)
  await tab.click(frameAt('/out.html'))
  await tab.expect(`${panel}[data-status="error"]`)
  expect(await tab.call(() => history.length)).toBe(historyLength)
}

async function listen(server: http.Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

/** Links and forms work, no script runs, and no request leaves the simulation. */
export async function browseUntrustedPages(tab: Tab): Promise<void> {
  const serve = pageFiles(`${root}/dist`)
  for (const policy of [undefined, hostPolicy]) {
    const leaks: string[] = []
    const outside = http.createServer((_, response) => response.end())
    outside.on('connection', () => leaks.push('a connection to another host'))
    const host = http.createServer((request, response) => {
      if (/leak|cover\.css/.test(request.url!)) leaks.push(request.url!)
      if (policy) response.setHeader('content-security-policy', policy)
      serve(request, response)
    })
    try {
      await browse(tab, await listen(host), await listen(outside))
      expect(leaks).toEqual([])
    } finally {
      for (const server of [host, outside]) server.close().closeAllConnections()
    }
  }
}
