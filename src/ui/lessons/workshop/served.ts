import { servedMetaName } from '#teaching/workshops/format/workshop'

/** The workshops that `export` or `class` has put beside the page. */
export function servedWorkshops(): readonly { readonly url: string; readonly name: string }[] {
  const meta = document.querySelector<HTMLMetaElement>(`meta[name="${servedMetaName}"]`)
  return (
    meta?.content.split(' ').map((url) => ({ url, name: url.replace(/.*\/|\.zip$/g, '') })) ?? []
  )
}
