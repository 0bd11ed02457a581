// The moments that `src/tools/plugins/moments-plugin.ts` has recorded. The dev server has none.

import type { Moment } from '#engine/lab/runs/moment'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { fetchSiteFile } from '#page-loader/site-files'
import type { RecordedStory } from '#teaching/lessons/recorded-story'
import type { Session } from '../owners/session'

/** Returns the end of a new cluster's boot. Undefined if the page has that of another spec. */
export function bootMomentFor(spec: ClusterSpec): Moment | undefined {
  const moment = readEmbedded<Moment>('boot-moment')
  return JSON.stringify(moment?.spec) === JSON.stringify(spec) ? moment : undefined
}

/** The same cluster as the boot moment's, with the demo app and its visitors. */
export const demoMoment = (): Moment | undefined => readEmbedded<Moment>('demo-moment')

/** The virtual time of the run's first picture, if the build has recorded that. Otherwise -1. */
export const firstPictureTime = ({ page }: Session): number =>
  page.run.start.bootMoment?.past.time ?? -1

/** Undefined if no built-in story has that id, or if `npm start` is still recording them. */
export function loadRecordedStory(id: string): Promise<RecordedStory> | undefined {
  const urls = readEmbedded<{ readonly [id: string]: string }>('recorded-stories') ?? {}
  return Object.hasOwn(urls, id) ? fetchSiteFile(urls[id]!).then(JSON.parse) : undefined
}

function readEmbedded<T>(id: string): T | undefined {
  const json = document.getElementById(id)?.textContent
  return json ? JSON.parse(json) : undefined
}
