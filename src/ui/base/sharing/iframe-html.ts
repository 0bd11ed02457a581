const escapeAttribute = (text: string) => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;')

/** Returns the HTML that embeds the player, for the URL fragment of a lesson or a run. */
export function iframeHtml(hash: string, title: string): string {
  const url = new URL(`player.html${hash}`, location.href).href
  const layout = 'width="800" height="450" style="max-width: 100%; border: 1px solid #8884"'
  return `<iframe src="${escapeAttribute(url)}" title="${escapeAttribute(title)}" ${layout} loading="lazy" allowfullscreen></iframe>`
}
