// Opens the pictures of the editor's lines in a component test, which has no Monaco to draw their signs.
import { expect } from 'vitest'
import { jsonEqual } from '#engine/std/json-equal'
import { type Pictured, showPicture } from '../../ui/commands/show-picture'
import { signsOf } from '../../ui/editor/notes/line-signs'
import { liveObjectsOf } from '../../ui/editor/notes/use-line-notes'
import { idOf } from '../../ui/kinds/graph/node-id'
import { editorLinkOf } from '../../ui/session/work/editor-link'
import type { renderPage } from './page'

type TestPage = Awaited<ReturnType<typeof renderPage>>

/** Returns each picture of the active tab once. As in the editor, its object must exist. */
export function picturesIn({ session }: TestPage): readonly Pictured[] {
  const objects = liveObjectsOf(session).get()
  return editorLinkOf(session)
    .drafts.get()
    .filter(({ object }) => objects.has(idOf(object)))
    .flatMap((draft) => signsOf(draft).map(({ picture }) => picture))
    .filter((picture, at, all) => all.findIndex((other) => jsonEqual(other, picture)) === at)
}

function markedPartOf({ kind }: Pictured): string {
  if (kind === 'permissions') return '[data-testid=permission-rule]'
  return kind === 'wires' ? '[data-marked]' : `[data-testid=close-up][data-kind=${kind}] [data-lit]`
}

/** Opens every picture, and describes those that have no marked part. */
export async function faultyPictures(page: TestPage): Promise<readonly string[]> {
  const faults: string[] = []
  for (const picture of picturesIn(page)) {
    showPicture(page.session, picture)
    await page.wait()
    const { object, mark } = picture
    await page
      .shows(() => expect(document.querySelector(markedPartOf(picture))).not.toBeNull())
      .catch(() =>
        faults.push(`${idOf(object)} ${JSON.stringify(mark)}: ${page.texts('close-up')}`),
      )
  }
  return faults
}
