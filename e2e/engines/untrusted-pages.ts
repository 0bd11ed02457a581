// A part of the journey in `engines.ts`. Its drivers can't read a sandboxed frame, so each page has
// one control that covers it, and the frame's title shows where that control led.
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect } from '@playwright/test'
import type { BrowserTab } from './tab'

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
<img src=${outside} srcset=${outside} onerror="${script}">
<svg onload="${script}"><script>${script}</script><image href="${outside}"/></svg>
<link rel=stylesheet href=${outside}><video poster=${outside}></video>
<style>@\\69mport "${outside}"; @font-face{font-family:f;src:url(${outside})}
body{font-family:f;background:\\75rl(${outside})}</style>Text`

const otherLoads = (outside: string) => `
<meta http-equiv=refresh content="0;url=${outside}"><link rel=preconnect href=${outside}>
<link rel=prefetch href=${outside}><iframe src=${outside}></iframe><embed src=${outside}>`

function installCommand(outside: string): string {
  const files = {
    'cover.css': cover,
    rest: `<link rel=stylesheet href=cover.css>${scriptsAndLoads(outside)}${otherLoads(outside)}`,
    'link.html': `<a id=cover href=get.html target=_top ping=${outside}></a>`,
    'get.html': `<form action=post.html><input id=cover name=name>
      <a href="javascript:${script}">Run</a><button name=action value=go></button></form>`,
    'post.html': '<form method=post><button id=cover></button></form>',
    'out.html': `<base href=${outside}><style>${cover}</style><form action=a><button id=cover></button></form>`,
  }
  const writes = Object.entries(files).map(
    ([name, text]) => `echo ${btoa(text)} | base64 -d >${name}`,
  )
  const inPod = `cd /usr/share/nginx/html; ${writes.join('; ')}; for f in *.html; do cat rest >>$f; done`
  return `for p in $(kubectl get pod -l app=pasted -o name); do kubectl exec $p -- sh -c '${inPod}'; done`
}

/** Pastes the line, because typing it would take seconds. */
async function enter(tab: BrowserTab, line: string): Promise<void> {
  await tab.click(terminal)
  await tab.call((text) => {
    const paste = Object.assign(new Event('paste'), { clipboardData: { getData: () => text } })
    document.activeElement?.dispatchEvent(paste)
  }, line)
  await tab.typeLine('')
}

async function followLinksAndForms(tab: BrowserTab): Promise<void> {
  await tab.expect([panel, "scripts don't run"])
  await tab.click(frameAt('/link.html'))
  await tab.click(frameAt('/get.html'))
  await tab.driver.press([['a'], ['Tab'], ['Enter']])
  await tab.click(frameAt('/get.html'))
  await tab.typeLine('')
  await tab.click(frameAt('/post.html?name=a&action=go'))
  await tab.expect(`${panel}[data-status="405"]`)
}

/** Runs in the page. Until a reload, new frames inherit this policy as they would a header's. */
function addPolicy(content: string): void {
  const meta = document.createElement('meta')
  document.head.append(Object.assign(meta, { httpEquiv: 'Content-Security-Policy', content }))
}

/** Runs in the page. `Tab` fails on an uncaught error. */
function reportScripts(): void {
  addEventListener('message', ({ data }) => {
    if (data === 'ran') throw new Error('A script of an untrusted page ran')
  })
}

/** Fails if a script runs, or if the server at `outside` gets a connection. */
async function expectIsolation(
  tab: BrowserTab,
  act: (outside: string) => Promise<void>,
): Promise<void> {
  let connectionCount = 0
  const server = http.createServer((_, response) => response.end())
  server.on('connection', () => connectionCount++)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    await tab.call(reportScripts)
    await act(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
    expect(connectionCount).toBe(0)
  } finally {
    server.close().closeAllConnections()
  }
}

/** Runs in the page. */
function dropTwoPages(text: string): void {
  const files = ['1.md', '2.md'].map((name) => new File([text], name))
  const dataTransfer = { types: ['Files'], items: [], files }
  dispatchEvent(Object.assign(new Event('drop'), { dataTransfer }))
}

export function readUntrustedWorkshop(tab: BrowserTab): Promise<void> {
  const text = '[data-testid="workshop"] article'
  return expectIsolation(tab, async (outside) => {
    const picture = `data:image/svg+xml;base64,${btoa(`<svg xmlns="http://www.w3.org/2000/svg" onload="${script}"><image href="${outside}"/></svg>`)}`
    const controls = `<base href=${outside}><form action=${outside}><button>Send</button></form>
<b style="background:url(${outside})" onclick="${script}"><a href="javascript:${script}">Click</a></b>`
    const parts = [
      '    kubectl get nodes',
      controls,
      `![](${picture})`,
      otherLoads(outside),
      scriptsAndLoads(outside),
    ]
    await tab.call(dropTwoPages, parts.join('\n\n'))
    await tab.click([`${text} b`, 'Click'])
    await tab.expect(
      `${text} :is(a, base, embed, form, iframe, link, meta, script, style, [style])`,
      0,
    )
    await tab.click([`${text} button`, 'Run'])
    await tab.expect([terminal, 'control-plane'])

    await tab.call(addPolicy, hostPolicy)
    await tab.click('[data-testid="workshop-next"]')
    await tab.click(['[data-page="2"] article b', 'Click'])
  })
}

/** Needs an open terminal, and nginx as the Deployment `pasted`. */
export function browseUntrustedPages(tab: BrowserTab): Promise<void> {
  const expose = 'kubectl expose deploy pasted --name=site --type=NodePort'
  return expectIsolation(tab, async (outside) => {
    const historyLength = await tab.call(() => history.length)
    await enter(
      tab,
      `${expose}; ${installCommand(outside)}; u=$(minikube service site --url); xdg-open $u/link.html`,
    )
    await followLinksAndForms(tab)

    const unsanitized = { url: outside, html: scriptsAndLoads(outside) }
    await tab.call((content) => frames[0]?.postMessage(content, '*'), unsanitized)
    await tab.click(`${panel} iframe[aria-busy="true"]`)

    await enter(tab, 'xdg-open $u/out.html')
    await tab.click(frameAt('/out.html'))
    await tab.expect(`${panel}[data-status="error"]`)
    await tab.expect(`${panel} iframe`, 0)

    await tab.call(addPolicy, hostPolicy)
    await enter(tab, 'xdg-open $u/link.html')
    await followLinksAndForms(tab)
    expect(await tab.call(() => history.length)).toBe(historyLength)
    await tab.click('[aria-label="Close browser"]')
  })
}
