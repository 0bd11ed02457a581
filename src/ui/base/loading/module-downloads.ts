/**
 * Resolves when the modules that the document preloads have arrived, which is before `imported` has
 * evaluated them. A browser without `modulepreload` waits for `imported`.
 */
export async function waitForModuleDownloads(imported: Promise<unknown>): Promise<void> {
  const links = [...document.querySelectorAll('link[rel="modulepreload"]')]
  // A link may have fired its `load` event already. A copy fires it again, without a request.
  const downloads = links.map(
    (link) => new Promise((onload) => link.after(Object.assign(link.cloneNode(), { onload }))),
  )
  await Promise.race([Promise.all(downloads), imported])
}
