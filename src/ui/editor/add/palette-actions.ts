import type { KubeObject } from '#engine/api/object'
import type { Offer } from '#manifest/additions/addition'
import { offersFor } from '#manifest/additions/offers'
import type { PageAction } from '../../commands/action'
import type { Session } from '../../session/owners/session'
import { isAddOffered } from '../../session/work/add-menu'
import { activeTab, tabsStore } from '../tabs/tabs'
import { textKind } from '../text/text-kind'
import { manifestTabs, type ParsedFile, readFile } from './read-file'
import { writeAddition } from './write-addition'

/** The palette has the additions of this many objects. The menu Add has those of all. */
const OBJECTS_MAX = 100

/** Returns the additions for the active tab, and for the objects in all tabs. */
export async function additionActions(session: Session): Promise<readonly PageAction[]> {
  if (!isAddOffered(session.page)) return []
  const active = activeTab(tabsStore(session.page).getState())
  const isManifest = textKind(active) === 'manifest'
  const tabs = new Set([...(isManifest ? [active] : []), ...manifestTabs(session)])
  const files = await Promise.all([...tabs].map((tab) => readFile(session, tab)))
  const toAction = (file: ParsedFile, offer: Offer, target?: KubeObject): PageAction => {
    const { id, variant = '', label, term, submenu = '', kindNames, disabled } = offer
    const name = target?.metadata.name
    const title = target ? `${target.kind} ${name}` : file.name
    return {
      id: `add ${id} ${variant} ${title} ${file.name} ${target?.metadata.namespace ?? ''}`,
      label: `Add to ${title}: ${label}`,
      group: 'Add',
      keywords: [term, submenu, ...kindNames].join(' '),
      objectName: name?.toLowerCase(),
      addition: { id, term, target: name },
      disabled,
      run: () => void writeAddition(session, file, offer),
    }
  }
  const targets = files.flatMap((file) => file.app.file.map((_, index) => ({ file, index })))
  return [
    ...(isManifest ? offersFor(files[0]!.app).map((offer) => toAction(files[0]!, offer)) : []),
    ...targets
      .slice(0, OBJECTS_MAX)
      .flatMap(({ file, index }) =>
        offersFor(file.app, index).map((offer) => toAction(file, offer, file.app.file[index])),
      ),
  ]
}
