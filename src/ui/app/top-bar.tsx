import { BookOpen, ChevronDown, Menu, Presentation, Search, Share2 } from 'lucide-react'
import { describeSize } from '#engine/lab/spec/listed-nodes'
import { Button } from '../base/controls/button'
import { MenuButton } from '../base/controls/menu-button'
import { Tip } from '../base/controls/tip'
import { small } from '../base/window-width'
import { formatCount } from '../base/words'
import { paletteStore } from '../palette/palette-state'
import { Needs, supports } from '../session/capabilities'
import { usePage, useSession } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { leaveExample } from '../session/teaching/open-example'
import { presenterStore } from '../session/view/presenter-mode'
import { useTheme } from '../session/view/theme'
import { openDialog } from '../session/view/ui-state'
import { ClassButton } from './class-slots'
import { clusterMenu, mainMenu, shareMenu } from './menus'
import { ManifestButton } from './panel-buttons'
import { useOpenPanels } from './panels'

/** In a narrow window, an icon replaces a button's label. */
const LABEL = 'max-[819px]:sr-only'
const NARROW_ICON = 'min-[819px]:hidden'

/**
 * The top bar. Manifest is there while the editor is closed, and always in a small window, where it
 * switches between editor and stage.
 */
export function TopBar() {
  const page = usePage()
  const session = useSession()
  const theme = useTheme()
  const isSmall = small.use()
  const hasEditor = useOpenPanels().includes('manifest')
  return (
    <header className="flex min-h-11 flex-none flex-wrap items-center gap-x-1 border-b border-line bg-surface px-3 max-[479px]:gap-0 max-[479px]:px-1 max-[479px]:*:px-2">
      <img src="./kubarium.svg" alt="" width={22} height={22} className="max-[479px]:hidden" />
      <h1 className="mx-1.5 text-[15px] font-semibold tracking-tight max-[719px]:sr-only">
        Kubarium
      </h1>
      <Needs capability="setup">
        <ClusterMenu />
      </Needs>
      {supports(page.home.shown, 'lessons') && (
        <>
          <Button
            variant="quiet"
            onClick={() => openDialog(leaveExample(page), 'learn')}
            data-testid="learn"
          >
            Learn
          </Button>
          <Button
            variant="quiet"
            onClick={() => openDialog(page, 'examples')}
            data-testid="examples"
          >
            <BookOpen size={14} aria-hidden className={NARROW_ICON} />{' '}
            <span className={LABEL}>Examples</span>
          </Button>
        </>
      )}
      <button
        type="button"
        className="btn mx-1 w-52 justify-start text-muted max-[1099px]:w-auto max-[479px]:hidden"
        aria-keyshortcuts="Control+K Meta+K"
        onClick={paletteStore(page).getState().toggle}
        data-testid="ask"
      >
        <Search size={14} aria-hidden />{' '}
        <span className="max-[1099px]:sr-only">Ask a question</span>
      </button>
      <span className="flex-1 p-0!" />
      <ClassButton />
      {(isSmall || !hasEditor) && <ManifestButton />}
      <MenuButton
        label="Share"
        groups={() => shareMenu(session)}
        className="btn btn-quiet"
        testId="share-menu"
      >
        <Share2 size={14} aria-hidden className={NARROW_ICON} />{' '}
        <span className={LABEL}>Share</span>
      </MenuButton>
      <Tip text="Presenter mode: large type for a projector" keys="p">
        <Button
          variant="quiet"
          className="max-[719px]:hidden"
          data-testid="presenter-toggle"
          onClick={presenterStore(page).getState().toggle}
        >
          <Presentation size={14} aria-hidden className={NARROW_ICON} />{' '}
          <span className={LABEL}>Present</span>
        </Button>
      </Tip>
      <MenuButton
        label="Menu"
        groups={() => mainMenu(session, theme)}
        className="btn btn-quiet"
        testId="page-menu-toggle"
      >
        <Menu size={15} aria-hidden /> <span className={LABEL}>Menu</span>
      </MenuButton>
    </header>
  )
}

/** Its button shows the cluster's size, with the machines that were added after the start. */
function ClusterMenu() {
  const session = useSession()
  const size = useLab(
    (lab) => {
      const { spec } = session
      if (spec.nodes) return `Copy · ${formatCount(spec.nodes.length, 'node')}`
      const count = (role: 'master' | 'worker') =>
        lab?.machines.filter((one) => one.role === role).length ?? spec[`${role}s`]
      const size = describeSize({ ...spec, masters: count('master'), workers: count('worker') })
      return size.replace(', ', ' · ')
    },
    [session],
  )
  return (
    <MenuButton
      label={`Cluster: ${size}`}
      groups={() => clusterMenu(session)}
      className="btn btn-quiet gap-1 pr-1.5"
      testId="cluster-chip"
    >
      {small.use() ? 'Cluster' : size} <ChevronDown size={14} aria-hidden />
    </MenuButton>
  )
}
