import { X } from 'lucide-react'
import { useState } from 'react'
import { Button } from '../../base/controls/button'
import { allowedSites, removeSite } from '../../session/downloads/allowed-sites'

/** The part of Settings that lists the sites that the page may download from, if there are any. */
export function AllowedSitesList() {
  const [sites, setSites] = useState(allowedSites)
  if (sites.length === 0) return null
  const remove = (site: string, button: Element) => {
    // The button disappears, and Esc closes a dialog only while the focus is inside it.
    button.closest<HTMLElement>('[role="dialog"]')?.focus()
    removeSite(site)
    setSites(allowedSites())
  }
  return (
    <fieldset className="flex min-w-0 flex-wrap items-center gap-2" aria-label="Allowed sites">
      <span className="font-medium">Downloads allowed from</span>
      {sites.map((site) => (
        <Button
          key={site}
          aria-label={`Remove ${site}`}
          onClick={(event) => remove(site, event.currentTarget)}
        >
          {site} <X size={13} aria-hidden />
        </Button>
      ))}
    </fieldset>
  )
}
