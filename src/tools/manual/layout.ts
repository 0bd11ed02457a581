// The HTML around a page of the manual. Only the search needs JavaScript.
import { toHtml } from 'hast-util-to-html'
import { type ManualPage, rootFrom } from './pages.ts'

export interface ManualSite {
  readonly index: ManualPage
  readonly version: string
  readonly scriptUrl: string
  readonly styleUrl: string
}

const escapeText = (value = '') => toHtml({ type: 'text', value })

/** Lists the index's links by section, with the headings of the open page below its link. */
function navigation(page: ManualPage, index: ManualPage): string {
  const headings = page.sections
    .filter(({ depth }) => depth === 2)
    .map(({ id, title }) => `<li><a href="#${id}">${escapeText(title)}</a>`)
  const groups = index.sections.slice(1).map(({ title, links }) => {
    const items = links.map(({ url, title }) =>
      url === page.url
        ? `<li><a href="#" aria-current="page">${escapeText(title)}</a><ul>${headings.join('')}</ul>`
        : `<li><a href="${rootFrom(page.url)}${url}">${escapeText(title)}</a>`,
    )
    const open = links.some(({ url }) => url === page.url) ? ' open' : ''
    return `<details${open}><summary>${escapeText(title)}</summary><ul>${items.join('')}</ul></details>`
  })
  return groups.join('\n')
}

export function layOut(
  page: ManualPage,
  { index, version, scriptUrl, styleUrl }: ManualSite,
): string {
  const root = rootFrom(page.url)
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="same-origin">
<title>${escapeText(page.sections[0]?.title)} · Kubarium manual</title>
<script>
  // Relative URLs need the trailing slash, and some hosts serve /docs without a redirect.
  if (location.pathname.endsWith('/docs')) history.replaceState(null, '', 'docs/' + location.hash)
  try { document.documentElement.dataset.theme = JSON.parse(localStorage['kubarium.theme']) } catch {}
</script>
<link rel="icon" href="${root}../kubarium.svg">
<link rel="stylesheet" href="${root}${styleUrl}">
<script type="module" src="${root}${scriptUrl}"></script>
<header>
  <a id="home" href="${root}index.html"><img src="${root}../kubarium.svg" alt="">Kubarium manual <small>${version}</small></a>
  <form role="search"><input class="field" type="search" aria-label="Search the manual" placeholder="Search" autocomplete="off"></form>
  <a href="#site-contents">Contents</a>
  <a href="${root}../index.html">Playground</a>
</header>
<main>
  <p id="search-status" role="status"></p>
  <ol id="search-results"></ol>
  <article>${page.html}</article>
</main>
<nav id="site-contents" aria-label="Contents">${navigation(page, index)}</nav>
</html>
`
}
