// The sites that the user lets the page download from. Each call reads `localStorage`, so that a
// site that was removed in another tab is not contacted.
import { readSetting, writeSetting } from '../../base/saved-data'

export function allowedSites(): readonly string[] {
  const sites = readSetting('downloadSites')
  return Array.isArray(sites) ? sites.filter((site) => typeof site === 'string') : []
}

/** Returns false if the browser's storage is unavailable. */
export function allowSite(site: string): boolean {
  return writeSetting('downloadSites', [...new Set([...allowedSites(), site])])
}

export function removeSite(site: string): void {
  writeSetting(
    'downloadSites',
    allowedSites().filter((other) => other !== site),
  )
}
